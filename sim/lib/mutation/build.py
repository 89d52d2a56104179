"""Builds the instrumented program from an existing build by CMake and Ninja.

Only the objects that contain mutants are compiled, with their original commands, from a copy of their sources. All other objects
come from the existing build. An object is named after a digest of its inputs, so that it is compiled only once.
"""

import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys

from mutation import Error
from mutation.mutants import digest, instrument
from mutation.work import append_record, in_parallel, output_of, read_records

HERE = pathlib.Path(__file__).parent
_SYSTEM = ("/usr/include", "/usr/lib", "/usr/local/include")


def read_source(path):
    return pathlib.Path(path).read_text("utf-8-sig", "surrogateescape")


def build_folder_of(program):
    for folder in program.resolve().parents:
        if (folder / "build.ninja").exists():
            return folder
    raise Error(f"{program} is not in a build folder of Ninja; configure the project with cmake -G Ninja")


class Builder:
    """`sources` maps the path of each mutant to the text of that file. The files of the builder are in `out`."""

    def __init__(self, program, sources, mutants, out):
        self._folder = build_folder_of(program)
        self._target = str(program.resolve().relative_to(self._folder))
        self._out, self._sources, self._all = out.resolve(), sources, mutants
        self._copy = self._out / "copy"
        self._mutants = {}  # by the real path of their file
        for mutant in mutants:
            self._mutants.setdefault(mutant.path, []).append(mutant)
        self._mutants = {os.path.realpath(path): of_file for path, of_file in self._mutants.items()}
        self._rejected = set(read_records(out / "rejected.jsonl"))
        self._commands = {}  # by output file
        self._inputs = {}  # the source and the headers of each object, without those of the system
        self._digests = {}  # of the copy of each input
        self._replaced = {}  # the instrumented version of each object or archive that has one

    def build(self, binary, plain, jobs):
        """Writes the instrumented program to `binary` and the original one to `plain`. Returns the mutants that compile."""
        if subprocess.call(["ninja", self._target], cwd=self._folder, stdout=sys.stderr) != 0:
            raise Error(f"{self._target} does not build without mutants; see above")
        self._read_graph()
        objects = [name for name in self._inputs if name.endswith(".o") and self._has_mutants(name)]
        if not objects:
            raise Error(f"{self._target} is not built from these sources; name files that it compiles")
        (self._out / "objects").mkdir(exist_ok=True)
        while True:
            self._copy_sources({path for name in objects for path in self._inputs[name]})
            rejected = len(self._rejected)
            in_parallel("compiling", self._compile, objects, jobs)
            if len(self._rejected) == rejected:
                break
        mutants = [mutant for mutant in self._all if mutant.id not in self._rejected]
        self._link(mutants, self._out / "new")
        os.replace(self._out / "new", binary)  # Another shard may be running the old file.
        os.replace(shutil.copy(self._folder / self._target, self._out / "new"), plain)
        return mutants

    def _absolute(self, path):
        return os.path.normpath(os.path.join(self._folder, path))

    def _parts(self, name):
        """Returns the objects and libraries of this build that the command for `name` mentions."""
        words = map(os.path.normpath, shlex.split(self._commands[name]))
        return [word for word in dict.fromkeys(words) if word != name and word in self._commands]

    def _read_graph(self):
        edges = json.loads(output_of("ninja", "-t", "compdb", "-x", cwd=self._folder))
        self._commands = {edge["output"]: edge["command"] for edge in edges if edge["command"]}
        linked = self._parts(self._target)
        linked += [part for name in linked if not name.endswith(".o") for part in self._parts(name)]
        precompiled = [name for name in self._commands if name.endswith((".gch", ".pch"))]
        listing = output_of("ninja", "-t", "deps", *precompiled, *(name for name in linked if name.endswith(".o")), cwd=self._folder)
        for name, lines in re.findall(r"(?m)^(\S.*): #deps.*\n((?: .*\n)*)", listing):
            paths = (self._absolute(line.strip()) for line in lines.splitlines() if not line.strip().startswith(_SYSTEM))
            self._inputs[name] = {path for path in paths if not path.startswith(_SYSTEM) and not path.endswith((".gch", ".pch"))}
        for header in precompiled:  # The compiler does not list what it has read from a precompiled header.
            for name, inputs in self._inputs.items():
                if self._absolute(header[:-4]) in self._commands[name]:
                    inputs |= self._inputs.get(header, set())

    def _has_mutants(self, name):
        return any(os.path.realpath(path) in self._mutants for path in self._inputs.get(name, ()))

    def _copy_sources(self, paths):
        shutil.rmtree(self._copy, ignore_errors=True)
        for path in paths:
            mutants = [mutant for mutant in self._mutants.get(os.path.realpath(path), []) if mutant.id not in self._rejected]
            if mutants:
                text = read_source(HERE / "switch.h") + instrument(self._sources[mutants[0].path], mutants, path)
            else:  # CMake's unity sources and precompiled headers include files by their absolute paths.
                text = re.sub(r'(?m)(?<=^#include ")/[^"]*', lambda name: self._copied(name[0]), read_source(path))
            copy = pathlib.Path(self._copied(path))
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_text(text, "utf-8", "surrogateescape")
            self._digests[path] = digest(text)

    def _copied(self, path):
        return path if path.startswith(_SYSTEM) else f"{self._copy}{self._absolute(path)}"

    def _compile(self, name):
        words = shlex.split(self._commands[name])
        key = digest(words, [self._digests[path] for path in sorted(self._inputs[name])])
        self._replaced[name] = output = f"{self._out}/objects/{key}.o"
        if os.path.exists(output):
            return
        command = []
        for flag, word in zip(["", *words], words):
            if flag in ("-o", "-MF"):
                word = output + flag
            elif flag in ("-c", "-I", "-isystem", "-iquote"):
                word = self._copied(word)
            elif flag == "-include" and self._has_mutants(os.path.relpath(word, self._folder) + ".gch"):
                word = self._copied(word)
            elif word.startswith("-I") and word != "-I":
                word = "-I" + self._copied(word[2:])
            command.append(word)
        ran = subprocess.run([*command, "-w", f"-ffile-prefix-map={self._copy}=", "-fdiagnostics-color=never"], cwd=self._folder,
                             env=os.environ | {"LC_ALL": "C"}, capture_output=True, text=True, errors="replace", check=False)
        if ran.returncode == 0:
            os.replace(output + "-o", output)
        elif not self._reject(ran.stderr):
            raise Error(f"{ran.stderr[:4000]}\n{name} does not compile with mutants; leave the file out with --exclude")

    def _reject(self, messages):
        """Removes the mutants on the lines that the compiler complains about. Returns false if there is no new one."""
        found = False
        for path, line in set(re.findall(r"(?m)^(/.*?):(\d+):\d+: +(?:error|required from|note: in (?:expansion|instantiation))", messages)):
            for mutant in self._mutants.get(os.path.realpath(path), []):
                if int(line) in (mutant.line, mutant.last_line) and mutant.variable in read_source(self._copied(path)):
                    print(f"left out, because its line does not compile with mutants: {mutant}", file=sys.stderr)
                    append_record(self._out / "rejected.jsonl", mutant.id)
                    self._rejected.add(mutant.id)
                    found = True
        return found

    def _link(self, mutants, binary):
        for index, name in enumerate(self._parts(self._target)):
            members = [] if name.endswith(".o") else [part for part in self._parts(name) if part.endswith(".o")]
            if self._replaced.keys() & members:
                if not name.endswith(".a"):
                    raise Error(f"{name} is a shared library; link the mutated code statically")
                self._replaced[name] = f"{self._copy}/{index}.a"
                output_of("ar", "qcsT", self._replaced[name], *(self._replaced.get(one) or self._absolute(one) for one in members))
        switches = self._copy / "switch.c"
        switches.write_text(f"#define MUTANTS(X) {' '.join(f'X({mutant.id})' for mutant in mutants)}\n" + read_source(HERE / "switch.c"))
        output_of(os.environ.get("CC", "cc"), "-O1", "-fPIE", "-c", switches.name, cwd=self._copy)
        words = next(words for words in map(shlex.split, self._commands[self._target].split(" && ")) if "-o" in words)
        replaced = self._replaced | {self._target: binary}
        output_of(*(replaced.get(os.path.normpath(word), word) for word in words), switches.with_suffix(".o"), cwd=self._folder)

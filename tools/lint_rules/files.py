"""Rules for whole files: header guards, opening comments, long functions, READMEs, and markers of unfinished work."""

import os
import re

from lint_rules.tree import Finding, line_of

FUNCTION_LINES_MAX = 80
_TEXT = (".h", ".cc", ".py", ".sh", ".cmake", ".proto", ".def")


def guard_of(path):
    name = ("paxosstore/" + path).removeprefix("paxosstore/sim/include/")
    return re.sub(r"[^A-Za-z0-9]", "_", name).upper() + "_"


class HeaderGuard:
    name = "header-guard"
    about = "a header is guarded by PAXOSSTORE_PATH_FILE_H_, an installed one by PAXSIM_PATH_FILE_H_"

    def check(self, tree):
        for path in tree.cpp(suffixes=(".h",)):
            guard = guard_of(path)
            directives = [(n, line.split()) for n, line in tree.lines(path) if line.startswith("#")]
            wanted = [["#ifndef", guard], ["#define", guard]]
            if [words for _, words in directives[:2]] != wanted or directives[-1][1] != ["#endif"]:
                number = directives[0][0] if directives else 1
                yield Finding(path, number, self.name, "is not guarded by its path",
                              f"open with #ifndef {guard} and #define {guard}, close with #endif  // {guard}")


class HeaderComment:
    name = "header-comment"
    about = "a header opens by saying what it is"

    def check(self, tree):
        for path in tree.cpp(suffixes=(".h",)):
            if not tree.text(path).lstrip().startswith(("//", "/*")):
                yield Finding(path, 1, self.name, "does not say what it is",
                              "open with a comment above the guard: what this is, its place, its invariants")


class FunctionLength:
    name = "function-length"
    about = f"no body of a C++ function outside tests/ is longer than {FUNCTION_LINES_MAX} lines"
    # Matches a brace. The group is set if the brace follows parameters or member initialisers.
    _brace = re.compile(r"([)}](?:\s*(?:const|noexcept|override|final|mutable|&))*(?:\s*->[^;{}()]+)?\s*)?\{|\}")

    def check(self, tree):
        for path in tree.cpp():
            if path.startswith("tests/"):
                continue
            code = tree.code(path)
            for begin, end in self._bodies(code):
                if (lines := code.count("\n", begin, end) - 1) > FUNCTION_LINES_MAX:
                    yield Finding(path, line_of(code, begin), self.name, f"the function has {lines} lines",
                                  "move its steps into functions whose names say what they do")

    def _bodies(self, code):
        """Yields the positions (begin, end) of the body of each function that is not inside another."""
        begin = depth = 0
        for brace in self._brace.finditer(code):
            if depth and brace[0].startswith("}"):
                depth -= 1
                if depth == 0:
                    yield begin, brace.start()
            if brace[0].endswith("{") and (depth or brace[1]):
                begin = begin if depth else brace.end()
                depth += 1


class FolderReadme:
    name = "folder-readme"
    about = "each folder with C++ sources outside tests/ has a README.md, down to the second level"

    def check(self, tree):
        first_source = {"/".join(path.split("/")[:-1][:2]): path for path in reversed(tree.cpp())
                        if not path.startswith("tests/")}
        for folder, path in first_source.items():
            if os.path.join(folder, "README.md") not in tree.files:
                yield Finding(path, 1, self.name, f"{folder} has no README.md",
                              "say in a few lines what lives there, what it may include, and where to start")


class Unfinished:
    name = "no-todo"
    about = "what is not done is not in the tree"
    _marks = re.compile(r"\b(TO" r"DO|FIX" r"ME|XX" r"X)\b")

    def check(self, tree):
        for path in tree.files:
            if path.endswith(_TEXT):
                for number, line in enumerate(tree.text(path).split("\n"), start=1):
                    mark = self._marks.search(line)
                    if mark:
                        yield Finding(path, number, self.name, f"says {mark.group(1)}", "do it, or open an issue")


RULES = [HeaderGuard(), HeaderComment(), FunctionLength(), FolderReadme(), Unfinished()]

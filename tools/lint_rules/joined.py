"""Finds clashes between file-local names of one target. Its sources are compiled in unity batches
(cmake/Defaults.cmake), and adding a file changes which sources share a batch."""

import os
import re

from lint_rules.tree import Finding, line_of

_TARGET = re.compile(r"\b(?:paxosstore_(?:library|test|fuzz)|add_executable)\((\w[\w-]*)([^)]*)\)")
_ALIAS = re.compile(r"^using (\w+) = ([^;]*);", re.MULTILINE)
# Matches an unnamed namespace. Its closing brace is followed by spaces, because the comment there has been blanked.
_UNNAMED = re.compile(r"^namespace \{$(.*?)^\} +$", re.MULTILINE | re.DOTALL)
# Matches a declaration that begins in the first column: a type, a function with its parameters, or a variable.
_DECLARED = re.compile(
    r"""^(?:template\s*<[^\n]*>\s*)?(?:
      (?:struct|class|enum\s+class|enum)\s+(?P<type>\w+)
    | (?!return\b|namespace\b|using\b|static_assert\b)[\w:][\w:<>,*&\s]*?[\s*&](?P<name>\w+)\s*(?:\((?P<parameters>[^)]*)\)|[{=\[])
    )""",
    re.MULTILINE | re.VERBOSE,
)


def _types(parameters):
    """Returns the types of the parameters that precede the first one with a default value."""
    needed = " ".join(parameters.split("=")[0].split()).split(",")
    return ",".join(re.sub(r"\s*\b\w+$", "", parameter.strip()) for parameter in (needed[:-1] if "=" in parameters else needed))


def _hidden(code):
    """Yields (name, (kind, aliased type or parameter types), position) for each alias and each declaration in an
    unnamed namespace."""
    for found in _ALIAS.finditer(code):
        yield found[1], ("alias", " ".join(found[2].split())), found.start()
    for namespace in _UNNAMED.finditer(code):
        for found in _DECLARED.finditer(namespace.group(1)):
            kind = "type" if found["type"] else "name"
            yield found[kind], (kind, _types(found["parameters"] or "")), namespace.start(1) + found.start()


def _agree(one, other):
    """Returns whether two declarations of one name can coexist: as identical aliases, or as overloads with different
    parameters."""
    if one[0] != other[0] or one[0] == "type":
        return False
    return one == other if one[0] == "alias" else one[1] != other[1]


class JoinedNames:
    name = "joined-names"
    about = "sources of one target are compiled joined: what stands in their unnamed namespaces has names of its own"

    def check(self, tree):
        for path in tree.files:
            if os.path.basename(path) != "CMakeLists.txt":
                continue
            for target in _TARGET.finditer(tree.text(path)):
                sources = self._sources(path, target.group(2))
                if "GLOB sources" in tree.text(path):
                    sources = [file for file in tree.files if file.endswith(".cc") and os.path.dirname(file) == os.path.dirname(path)]
                yield from self._of(tree, target.group(1), sources)

    @staticmethod
    def _sources(path, words):
        sources = [os.path.join(os.path.dirname(path), word) for word in words.split() if word.endswith(".cc") and "$" not in word]
        return [os.path.normpath(source) for source in sources]

    def _of(self, tree, target, sources):
        seen = {}
        for source in sources:
            if not os.path.exists(os.path.join(tree.root, source)):
                continue
            for name, kind, position in _hidden(tree.code(source)):
                first, first_kind = seen.setdefault(name, (source, kind))
                if first != source and not _agree(kind, first_kind):
                    yield Finding(source, line_of(tree.text(source), position), self.name,
                                  f"{name} is also in {os.path.basename(first)} of {target}", "name it after what is its own")


RULES = [JoinedNames()]

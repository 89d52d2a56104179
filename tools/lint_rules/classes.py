"""Limits the number of methods and fields of a class. The counts are approximate. Structs are plain data and are
exempt."""

import re

from lint_rules.tree import Finding

METHODS_MAX = 25
FIELDS_MAX = 15
_CLASS = re.compile(r"\bclass\s+(\w+)(?:\s+final)?(?:\s*:[^{;()]+)?\s*\{")
_NOISE = re.compile(r"//[^\n]*|\"(?:\\.|[^\"\\\n])*\"")
_ARGUMENTS = re.compile(r"<[^<>]*>")


def _declarations(text, begin):
    """Returns the declarations in the class body that starts at `begin`, without the contents of nested braces."""
    depth, kept = 1, []
    for char in text[begin:]:
        depth += {"{": 1, "}": -1}.get(char, 0)
        if depth == 0:
            break
        if depth == 1:
            kept.append(";" if char == "}" else char)
    return [re.sub(r"\b(public|private|protected)\s*:", "", part).strip() for part in "".join(kept).split(";")]


def size_of_class(text, begin):
    """Returns (number of methods, number of fields) of the class whose body starts at `begin`."""
    methods = fields = 0
    for declaration in _declarations(text, begin):
        if not declaration or re.match(r"(using|friend|enum|class|struct|template|static constexpr|typedef)\b", declaration):
            continue
        if re.search(r"=\s*(delete|default)$", declaration):
            continue
        declared = declaration.split("=")[0]
        while _ARGUMENTS.search(declared):
            declared = _ARGUMENTS.sub("", declared)
        methods += "(" in declared
        fields += "(" not in declared and re.search(r"\w_$", declared.strip()) is not None
    return methods, fields


class ClassSize:
    name = "class-size"
    about = f"no class has more than {METHODS_MAX} methods or {FIELDS_MAX} fields"

    def check(self, tree):
        for path in tree.cpp():
            if path.startswith("tests/"):
                continue
            text = _NOISE.sub(lambda noise: " " * len(noise.group()), tree.text(path))
            for found in _CLASS.finditer(text):
                methods, fields = size_of_class(text, found.end())
                if methods > METHODS_MAX or fields > FIELDS_MAX:
                    yield Finding(path, text.count("\n", 0, found.start()) + 1, self.name,
                                  f"{found.group(1)} has {methods} methods and {fields} fields",
                                  "find the part of it that can be understood alone")


RULES = [ClassSize()]

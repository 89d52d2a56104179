"""Reads C or C++ as a tree of tokens and brackets.

A compiler's parser would know the types, but it takes about as long as a build. A mutant that results from a wrong guess here is
removed when the compiler rejects it.
"""

import dataclasses
import re

_TOKEN = re.compile(r"""
      (?P<skipped> //[^\n]* | /\*.*?\*/ | \#(?:\\\r?\n|/\*.*?\*/|"[^"\n]*"|//[^\n]*|[^\n])* )
    | (?:u8|[uUL])? (?: R"(?P<mark>[^(\s]*)\(.*?\)(?P=mark)" | "(?:\\.|[^"\\\n])*" | '(?:\\.|[^'\\\n])+' )
    | \.?\d(?:[eEpP][-+]|'\w|[\w.])*
    | operator\s*(?:\(\)|[-+*/%^&|!<>=,]+) | \w+
    | <=> | <<=? | >>=? | -> | :: | \.\.\. | && | \|\| | \+\+ | -- | [-+*/%^&|!<>=]= | \S
    """, re.VERBOSE | re.DOTALL)
_GROUPS = {"(": "()", "[": "[]", "{": "{}"}
_SPELLED = {"and": "&&", "or": "||", "not": "!"}


@dataclasses.dataclass
class Token:
    """A token, or a pair of brackets with its contents. The text of a pair is "()", "[]", "{}" or, for template arguments, "<>"."""

    text: str
    begin: int  # the offset of the first character in the source
    end: int
    inside: list = ()


def _template_end(tokens, first):
    """Returns the index of the token that closes the "<" at `first`, or None if that is a comparison."""
    depth = 0
    for index in range(first, len(tokens)):
        text = tokens[index].text
        depth += {"<": 1, ">": -1, ">>": -2}.get(text, 0)
        if depth <= 0:
            return index if depth == 0 else None
        if text in (";", "?", "||") or text == "&&" and texts(tokens[index + 1:index + 2]) not in ([">"], [">>"], [","], ["..."]):
            break
    return None


def _with_templates(tokens, source):
    """Replaces each list of template arguments by one token. A "<" with white space on both sides is always a comparison."""
    result, index = [], 0
    while index < len(tokens):
        token = tokens[index]
        is_spaced = source[token.begin - 1].isspace() and source[token.end:token.end + 1].isspace()
        if token.text == "<" and not is_spaced and (last := _template_end(tokens, index)):
            token, index = Token("<>", token.begin, tokens[last].end), last
        result.append(token)
        index += 1
    return result


def parse(source):
    """Returns the tokens of `source` without comments and directives. Raises ValueError if its brackets do not match."""
    opened = [Token("  ", 0, 0, [])]
    for match in _TOKEN.finditer(source):
        text = match[0]
        if text in _GROUPS:
            opened.append(Token(_GROUPS[text], *match.span(), []))
        elif text in (")", "]", "}"):
            group = opened.pop()
            if group.text[1] != text:
                raise ValueError(f"the {text} in line {line_at(source, match.start())} closes nothing")
            opened[-1].inside.append(Token(group.text, group.begin, match.end(), _with_templates(group.inside, source)))
        elif not match["skipped"]:
            opened[-1].inside.append(Token(_SPELLED.get(text, text), *match.span()))
    if len(opened) > 1:
        raise ValueError(f"the bracket in line {line_at(source, opened[-1].begin)} is not closed")
    return _with_templates(opened[0].inside, source)


def line_at(source, offset):
    return source.count("\n", 0, offset) + 1


def texts(tokens):
    return [token.text for token in tokens]


def split(tokens, *separators):
    """Returns the lists of tokens between the separators, like str.split."""
    parts = [[]]
    for token in tokens:
        if token.text in separators:
            parts.append([])
        else:
            parts[-1].append(token)
    return parts


def find(tokens, wanted, first=0):
    """Returns the first index from `first` on whose text is in `wanted`, or len(tokens)."""
    return next((index for index in range(first, len(tokens)) if tokens[index].text in wanted), len(tokens))

"""Finds the mutants of a source file, and writes a version of it in which each can be switched on."""

import collections
import dataclasses
import hashlib
import json
import re

from mutation.tokens import find, line_at, parse, split, texts

# Each pair is the text before and after the mutated code. An @ stands for the mutant's variable; switch.h has the macros.
_FALSE = ("((", ") && !PAXSIM_MUTATED(@))")
_TRUE = ("((", ") || PAXSIM_MUTATED(@))")
_DROPPED = ("if (PAXSIM_MUTATED(@)) {} else ", "")
_SHIFTS = {"<": ("<=", "Less"), "<=": ("<", "AtMost"), ">": (">=", "Greater"), ">=": (">", "AtLeast")}

_ASSIGNMENTS = {"=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", ">>="}
_BEFORE_VALUES = {"return", "throw", "co_return", "co_yield", "delete"}
_NOT_EVALUATED = {"sizeof", "decltype", "typeof", "alignas", "noexcept", "static_assert", "asm"}
_SCOPES = {"namespace", "class", "struct", "union", "enum", "extern"}
_MACRO = re.compile(r"[A-Z][A-Z\d_]+")
# Matches the tokens of a call such as a::b<T>(c)->d(), in which each name has been replaced by an n.
_CALL = re.compile(r"(::)?(n|\(\)n?)(\(\)|\[]|{}|<>|(::|\.|->)n)*\(\)")


def digest(*values):
    return hashlib.sha256(json.dumps(values).encode()).hexdigest()[:12]


@dataclasses.dataclass
class Rules:
    """Regular expressions that describe a project's conventions. They come from the flags of the same names."""

    ignore: list = ()
    test_only: list = ()
    macro: list = ()


@dataclasses.dataclass
class Mutant:
    id: str  # It depends only on the path, the function's name and the mutated code.
    path: str
    line: int
    last_line: int
    function: str
    change: str  # such as "never taken: x > 0"
    edits: list  # [begin, end, text] for each replaced range of the source; the first opens the mutant, and the last closes it

    def __str__(self):
        return f"{self.id} {self.path}:{self.line}: {self.change}"

    @property
    def variable(self):
        return "paxsim_mutant_" + self.id


def _spelling(tokens):
    """Returns the tokens as nested lists. The contents of braces are left out, so that editing a lambda does not rename its call."""
    return [_spelling(token.inside) if token.text in ("()", "[]") else token.text for token in tokens]


def _has_statements(token):
    return token.text == "{}" and find(token.inside, (";", "if", "for", "while", "switch", "try")) < len(token.inside)


class _Finder:
    """Walks through a file by recursive descent, and collects its mutants. An outer mutant precedes those inside it."""

    def __init__(self, path, source, rules):
        self.mutants = []
        self._path, self._source, self._function = path, source, ""
        self._seen = collections.Counter()
        self._ignored = re.compile("|".join([r"(assert|(std::)?abort|(D?CHECK|ASSERT|EXPECT|PAXSIM)(_\w+)?|[DV]?LOG|.*(\.|->)Log)\(",
                                             *rules.ignore]))
        self._test_only = re.compile("|".join(["PAXSIM_BUGGIFY", *rules.test_only]))
        self._macro = re.compile("|".join(rules.macro))

    def declarations(self, tokens):
        """Looks for the bodies of functions and lambdas."""
        head = []
        for token in tokens:
            parameters = find(head, ("()",))
            if _has_statements(token) and (parameters < len(head) or not _SCOPES & set(texts(head))):
                outer = self._function
                name = re.search(r"(\w+::)*~?(operator\W+|\w+)$", self._text(head[:parameters]))
                self._function = outer or (name[0] if name else "")
                if not {"consteval", "concept"} & set(texts(head)) and not self._ignored.match(self._function + "()"):
                    self._block(token.inside)
                self._function, head = outer, []
            else:
                self.declarations(token.inside)
                is_initializer = parameters < len(head) and ":" in texts(head) and head[-1].text.isidentifier()
                head = [] if token.text == ";" or token.text == "{}" and not is_initializer else head + [token]

    def _text(self, tokens):
        return " ".join(self._source[tokens[0].begin:tokens[-1].end].split()) if tokens else ""

    def _add(self, change, tokens, around, context=(), edits=()):
        begin, end = tokens[0].begin, tokens[-1].end
        if re.search(r"\n\s*#", self._source[begin:end]):
            return  # The two ends might be in different branches of an #if.
        key = digest(self._path, self._function, change, _spelling(tokens), _spelling(context))
        self._seen[key] += 1
        code = self._text(tokens)
        self.mutants.append(Mutant(digest(key, self._seen[key]), self._path, line_at(self._source, begin), line_at(self._source, end),
                                   self._function, f"{change}: {code if len(code) <= 120 else code[:117] + '...'}",
                                   [[begin, begin, " " + around[0]], *edits, [end, end, around[1]]]))

    def _hides_arguments(self, name):
        return name in _NOT_EVALUATED or name == "assert" or _MACRO.fullmatch(name) and not self._macro.fullmatch(name)

    def _constant(self, tokens):
        """Returns the value of a condition if it is always the same outside tests, and otherwise None."""
        words = texts(tokens)
        if "?" in words or not words:
            return None
        for operator, deciding in ("||", True), ("&&", False):
            if operator in words:
                values = [self._constant(part) for part in split(tokens, operator)]
                return deciding if deciding in values else None if None in values else not deciding
        if words[0] == "!":
            return {True: False, False: True}.get(self._constant(tokens[1:]))
        if words == ["()"]:
            return self._constant(tokens[0].inside)
        return False if words[1:] == ["()"] and self._test_only.fullmatch(words[0]) else None

    def _block(self, tokens):
        """Returns whether the block has a statement that is not ignored."""
        index, matters = 0, False
        while index < len(tokens):
            index, one_matters = self._statement(tokens, index)
            matters |= one_matters
        return matters

    def _statement(self, tokens, at):
        """Returns the index behind the statement that begins at `at`, and whether the statement is not ignored."""
        first, second, third = (texts(tokens[at:at + 3]) + [";"] * 3)[:3]
        if first == "{}":
            return at + 1, self._block(tokens[at].inside)
        if first == "if" and "()" in (second, third):
            return self._if(tokens, at)
        if first == "do":
            return self._statement(tokens, self._statement(tokens, at + 1)[0])[0], True
        if first in ("try", "else") or first == "[]" and texts(tokens[at].inside) == ["[]"]:
            return self._statement(tokens, at + 1)
        if first == "case" or second == ":":
            return find(tokens, (":",), at) + 1, True
        if first in ("for", "while", "switch"):
            clauses = split(tokens[at + 1].inside, ";")
            if first == "for" and len(clauses) < 3:
                clauses[-1] = clauses[-1][find(clauses[-1], (":",)) + 1:]
            for clause in clauses:
                self._expression(clause)
            return self._statement(tokens, at + 2)[0], True
        if first.isidentifier() and second == "()" and third in ("{}", "if", "for"):  # This is `catch`, or a macro for a loop.
            return self._statement(tokens, at + 2)[0], True
        end = find(tokens, (";",), at)
        return end + 1, self._simple_statement(tokens[at:end])

    def _simple_statement(self, tokens):
        words = texts(tokens)
        if not tokens or self._ignored.match("".join(words)):
            return False
        if words[0] in _SCOPES | {"static", "constexpr", "using", "typedef"}:
            self.declarations(tokens)
            return True
        is_call = _CALL.fullmatch("".join("n" if word.isidentifier() else word for word in words))
        if is_call and words[0] not in _BEFORE_VALUES | {"void"} and not self._hides_arguments(words[0]):
            self._add("dropped call", tokens, _DROPPED)
        self._expression(tokens)
        return True

    def _if(self, tokens, at):
        head = find(tokens, ("()",), at)
        *initializers, condition = split(tokens[head].inside, ";")
        value = self._constant(condition)
        end, matters = self._branch(tokens, head + 1, value is not False)
        if texts(tokens[end:end + 1]) == ["else"]:
            end, else_matters = self._branch(tokens, end + 1, value is not True)
            matters |= else_matters
        if not matters or tokens[at + 1].text == "constexpr":
            return end, matters
        for initializer in initializers:
            self._expression(initializer)
        sign = find(condition, ("=",))
        if sign == len(condition):
            self._condition(condition)
            return end, True
        if sign > 1 and not initializers:  # The condition declares a variable, which the branch cannot use if it is null.
            self._add("never taken", condition, ("", f"; {condition[sign - 1].text} && !PAXSIM_MUTATED(@)"))
        self._expression(condition)
        return end, True

    def _branch(self, tokens, at, can_run):
        count = len(self.mutants)
        end, matters = self._statement(tokens, at)
        if not can_run:
            del self.mutants[count:]
        return end, matters and can_run

    def _condition(self, tokens):
        if tokens and self._constant(tokens) is None:
            self._add("never taken", tokens, _FALSE)
            self._add("always taken", tokens, _TRUE)
            self._expression(tokens)

    def _expression(self, tokens):
        """Splits an expression at the operator that binds least."""
        words = texts(tokens)
        if not tokens or "..." in words or "requires" in words:
            return
        loosest = find(tokens, _ASSIGNMENTS | {"?"})
        if words[0] in _BEFORE_VALUES:
            parts = [tokens[1:]]
        elif "," in words:
            parts = split(tokens, ",")
        elif loosest < len(tokens) and words[loosest] == "?":
            parts = self._conditional(tokens, loosest)
        elif loosest < len(tokens):
            parts = self._arguments(tokens[:loosest]) + [tokens[loosest + 1:]]
        elif "||" in words or "&&" in words:
            parts = self._logical(tokens, "||" if "||" in words else "&&")
        else:
            parts = self._comparison(tokens)
        for part in parts:
            self._expression(part)

    # The following methods return the subexpressions that remain to be searched.

    def _conditional(self, tokens, mark):
        depth = 0
        for colon in range(mark, len(tokens)):
            depth += {"?": 1, ":": -1}.get(tokens[colon].text, 0)
            if depth == 0:
                break
        if colon > mark + 1:  # In GNU's `a ?: b`, the condition is also the value.
            self._condition(tokens[:mark])
        value = self._constant(tokens[:mark])
        return [tokens[mark + 1:colon]] * (value is not False) + [tokens[colon + 1:]] * (value is not True)

    def _logical(self, tokens, operator):
        parts = split(tokens, operator)
        sign = tokens[len(parts[0])]
        if not all(parts) or self._source[sign.begin - 1].isspace() != self._source[sign.end].isspace():
            return self._arguments(tokens)  # This is a reference, as in `T&& x`.
        if self._constant(tokens) is not None:
            return []
        operands = [part for part in parts if self._constant(part) is None]
        for operand in operands if len(operands) > 1 else []:
            self._add(f"dropped operand of {operator}", operand, _TRUE if operator == "&&" else _FALSE, tokens)
        return operands

    def _comparison(self, tokens):
        if len(parts := split(tokens, "|", "^", "==", "!=")) > 1:
            return parts
        parts = split(tokens, *_SHIFTS)
        if len(parts) != 2 or not all(parts) or any("&" in texts(part[1:]) for part in parts):
            return self._arguments(tokens)
        sign = tokens[len(parts[0])]
        shifted, name = _SHIFTS[sign.text]
        name += "Zero" * (texts(parts[1]) == ["0"])
        self._add(f"{shifted} instead of {sign.text}", tokens, (f"PAXSIM_SHIFTED(@, {name}, {sign.text}, (", "))"),
                  edits=[[sign.begin, sign.end, "), ("]])
        return parts

    def _arguments(self, tokens):
        parts = []
        for before, token in zip(["", *texts(tokens)], tokens):
            if _has_statements(token):
                self._block(token.inside)
            elif not self._hides_arguments(before):
                parts.append(token.inside)
        return parts


def find_mutants(path, source, rules):
    """Returns the mutants of a file. Raises ValueError if its brackets do not match."""
    finder = _Finder(path, source, rules)
    finder.declarations(parse(source))
    return sorted(finder.mutants, key=lambda mutant: mutant.edits[0][0])


def instrument(source, mutants, name):
    """Returns `source` with switches for `mutants`, which are in the order of find_mutants. It needs switch.h.

    The lines keep their numbers, and the compiler calls the file `name`.
    """
    edits = []
    for index, mutant in enumerate(mutants):
        for edit in mutant.edits:
            # At one position, inner mutants close first, and outer ones open first.
            order = -1 - index if edit is mutant.edits[-1] else index
            edits.append((edit[0], order, edit[1], edit[2].replace("@", mutant.variable)))
    pieces = [f"extern unsigned {mutant.variable};\n" for mutant in mutants] + [f'#line 1 "{name}"\n']
    done = 0
    for begin, _, end, text in sorted(edits):
        pieces += [source[done:begin], text]
        done = end
    return "".join(pieces) + source[done:]

"""Makes gdb print ids, times, ballots and values as stories do. `paxsim debug` loads this file; `print/r` bypasses it."""

import gdb


def id_text(value):
    prefix = "n" if "NodeTag" in value.type.strip_typedefs().tag else ""
    return f"{prefix}{int(value['value_'])}"


def time_text(value):
    return f"{int(value['ns']) / 1e9:.6f}s"


def ballot_text(value):
    number, replica = int(value["round"]), int(value["replica"]["value_"])
    if number >> 63:
        return f"u{number >> 47 & 0xFFFF}/{number >> 31 & 0xFFFF}/{number & 0x7FFFFFFF}.{replica}"
    return f"{number}.{replica}" if number or replica else "-"


def proposal_text(value):
    return f"{int(value['proposer']['value_'])}/{int(value['incarnation']['value_'])}/{int(value['number'])}"


def value_text(value):
    size = int(value["payload"]["_M_string_length"])
    start = bytes(gdb.selected_inferior().read_memory(value["payload"]["_M_dataplus"]["_M_p"], min(size, 60))) if size else b""
    return f"value {proposal_text(value['id'])}, {size} bytes: {repr(start)[1:]}"


def value_pointer_text(value):
    return value_text(value["_M_ptr"].dereference()) if int(value["_M_ptr"]) else "no value"


TEXTS = {"paxsim::TypedId": id_text, "paxsim::Instant": time_text, "paxsim::Duration": time_text,
         "paxosstore::Ballot": ballot_text, "paxosstore::ProposalId": proposal_text, "paxosstore::Value": value_text,
         "std::shared_ptr<paxosstore::Value const>": value_pointer_text,
         "std::shared_ptr<const paxosstore::Value>": value_pointer_text}


class Printer:
    def __init__(self, text):
        self.text = text

    def to_string(self):
        return self.text


def find_printer(value):
    name = value.type.strip_typedefs().tag or ""
    text = TEXTS.get(name) or TEXTS.get(name.split("<")[0])
    try:
        return Printer(text(value)) if text else None
    except gdb.error:  # The variable is optimised out or not yet initialised.
        return None


# The printers of the program take precedence over those of libstdc++.
gdb.objfiles()[0].pretty_printers.append(find_printer)

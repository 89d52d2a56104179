"""Creates certificates for local nodes, by running the commands in docs/TLS.md."""

import pathlib
import re
import subprocess

_GUIDE = pathlib.Path(__file__).resolve().parents[2].joinpath("docs", "TLS.md").read_text(encoding="utf-8")
_AUTHORITY, _NODE = re.findall(r"```sh\n(.*?)```", _GUIDE, re.DOTALL)


def settings(modes=""):
    """Returns the guide's line for a configuration file, with the further fields `modes`."""
    return re.search(r"^(tls \{.*)\}$", _GUIDE, re.MULTILINE).group(1) + modes + " }\n"


def create(folder, numbers, names="IP:127.0.0.1"):
    """Creates a CA in `folder`, and the files of each node in its subfolder node-N. Returns the path of the CA's certificate."""
    folder = pathlib.Path(folder)
    folder.mkdir(parents=True, exist_ok=True)
    script = _AUTHORITY + "".join(re.sub(r"^ID=.*", f"ID={number} NAMES={names}", _NODE) for number in numbers)
    subprocess.run(["sh", "-ec", script], cwd=folder, check=True, capture_output=True)
    return str(folder / "ca.crt")

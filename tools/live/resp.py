"""Adapts redis-py (Debian's python3-redis) for callers that must see exactly what a node replied.

The class redis.Redis reconnects, repeats commands, converts replies and strips the codes of errors. Any of these could hide
a lost or doubled write, so this module uses only redis.Connection.
"""

import redis

RespError = redis.ResponseError
_ENCODER = redis.Connection()  # This connection is never opened.


def encode(words):
    """Returns the bytes that a client sends for a command."""
    return b"".join(_ENCODER.pack_command(*map(str, words)))


class Parser(redis.connection.PythonParser):
    def parse_error(self, response):
        """Keeps the whole text of an error reply, and never treats it as a failure of the connection."""
        return RespError(response)


def _raising_os_errors(operation):
    """Calls `operation`, and turns redis-py's failures of a connection back into OSError."""
    try:
        return operation()
    except (redis.ConnectionError, redis.TimeoutError, redis.InvalidResponse) as error:
        raise error.__context__ if isinstance(error.__context__, OSError) else ConnectionResetError(str(error)) from None


class Client:
    """One connection, which is never reopened. A method raises OSError if the node cannot be reached, closes the connection
    or does not reply in time; the outcome of the command is then unknown."""

    def __init__(self, port, host="127.0.0.1", timeout=2.0, parser=Parser):
        self._connection = redis.Connection(host, port, socket_timeout=timeout, parser_class=parser,
                                            decode_responses=True, encoding_errors="replace")
        _raising_os_errors(self._connection.connect)
        # Commands are written to the socket, because Connection.send_command would reconnect.
        self.socket = self._connection._sock  # pylint: disable=protected-access

    def close(self):
        self._connection.disconnect()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def send(self, *words):
        """Sends a command without waiting for its reply."""
        self.socket.sendall(encode(words))

    def receive(self):
        """Returns the next reply as str, int, None or list. Raises RespError for an error, also for one in a list."""
        if self.socket.fileno() < 0:
            raise ConnectionResetError("the connection is closed")
        reply = _raising_os_errors(self._connection.read_response)
        for element in reply if isinstance(reply, list) else ():
            if isinstance(element, RespError):
                raise element
        return reply

    def call(self, *words):
        self.send(*words)
        return self.receive()

    def pipeline(self, commands):
        """Sends all commands at once and returns their replies. Error replies are returned, not raised."""
        self.socket.sendall(b"".join(map(encode, commands)))
        replies = []
        for _ in commands:
            try:
                replies.append(self.receive())
            except RespError as error:
                replies.append(error)
        return replies


def ask(port, *words, timeout=2.0):
    """Sends one command on a new connection and returns the reply."""
    with Client(port, timeout=timeout) as client:
        return client.call(*words)


def info(port, timeout=2.0):
    """Returns the node's INFO as a dictionary. The added entry "keys" is the number of live keys that the node knows
    of."""
    lines = ask(port, "INFO", timeout=timeout).split("\r\n")
    said = dict(line.split(":", 1) for line in lines if ":" in line and not line.startswith("#"))
    said["keys"] = dict(pair.split("=") for pair in said.get("db0", "keys=0").split(","))["keys"]
    return said

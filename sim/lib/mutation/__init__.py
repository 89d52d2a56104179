"""Mutation testing for programs that use paxsim. README.md describes the command."""


class Error(Exception):
    """A problem that the user has to solve. The command prints the message and exits with 2."""



# Written by hand: the streams as Python expects them.

import atexit

atexit.register(prepare_exit)

# An error without fields would print as nothing.
for _error in (ThrongError.LoggedOut, ThrongError.Closed, ThrongError.Locked, ThrongError.WrongRecoveryKey):
    _error.__str__ = lambda error: type(error).__name__


async def _states(stream):
    while (state := await stream.next()) is not None:
        yield state


Statuses.__aiter__ = ChatList.__aiter__ = Timeline.__aiter__ = _states

_connect = connect


async def connect(options: Options, subject: str, tokens: TokenSource) -> Client:
    """Starts a client for a user of your own product. The token source runs in the caller's event loop."""
    uniffi_set_default_event_loop(asyncio.get_running_loop())
    return await _connect(options, subject, tokens)

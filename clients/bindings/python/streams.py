

# Written by hand: the streams as Python expects them.

import atexit
import functools
import inspect
import threading

atexit.register(prepare_exit)

# An error without fields would print as nothing.
for _error in (ThrongError.LoggedOut, ThrongError.Closed, ThrongError.Locked, ThrongError.WrongRecoveryKey):
    _error.__str__ = lambda error: type(error).__name__

# UniFFI gives records a text only for `str`, so they would look empty in a list.
for _record in list(globals().values()):
    if isinstance(_record, type) and hasattr(_record, "__dataclass_fields__") and "__str__" in vars(_record):
        _record.__repr__ = _record.__str__


async def _states(stream):
    while (state := await stream.next()) is not None:
        yield state


Statuses.__aiter__ = ChatList.__aiter__ = Timeline.__aiter__ = _states

_connect = connect


class _SourceInLoop(TokenSource):
    """Runs a token source in the event loop that has passed it."""

    def __init__(self, source):
        self._source = source
        self._loop = asyncio.get_running_loop()

    async def token(self, device):
        if self._loop.is_closed():  # the program has one `asyncio.run` for each call
            return await self._ask(device)
        return await asyncio.wrap_future(asyncio.run_coroutine_threadsafe(self._ask(device), self._loop))

    async def _ask(self, device):
        try:
            token = self._source.token(device)
            token = await token if inspect.isawaitable(token) else token
        except ThrongError:
            raise
        except Exception as error:  # UniFFI would print it each time
            raise ThrongError.Unavailable(f"The token source has failed: {error!r}") from error
        if not isinstance(token, str):
            raise ThrongError.Unavailable(f"The token source has returned a {type(token).__name__}. Return the text of `access_token`.")
        return token


@functools.cache
def _start_default_loop():
    """UniFFI starts the callbacks of all clients in one loop, which must outlast those of the program."""
    loop = asyncio.new_event_loop()
    threading.Thread(target=loop.run_forever, name="throng-callbacks", daemon=True).start()
    uniffi_set_default_event_loop(loop)


async def connect(options: Options, subject: str, tokens: TokenSource) -> Client:
    """Starts a client for a user of your own product. The token source runs in the caller's event loop."""
    _start_default_loop()
    return await _connect(options, subject, _SourceInLoop(tokens))

"""The backend of docs/use/backend.md, with the client that openapi-python-client makes. Arguments: the URL and a service token."""

import importlib
import io
import pkgutil
import sys
import time

import httpx
import throng_client
from throng_client.api.backend import erase_user, issue_token, show_erasure
from throng_client.api.channels import add_member, change_channel, create_channel
from throng_client.api.files import list_file_links, upload_file
from throng_client.api.messages import read_events, send_message
from throng_client.api.webhooks import create_hook, post_to_hook
from throng_client.models import (
    ErasureStage, EventKind, HookPayload, NewGroup, NewGroupClass, NewHook, NewMessage, NewToken, Problem, ProblemCode, Settings,
)
from throng_client.types import File

url, service_token = sys.argv[1:]
shop = throng_client.AuthenticatedClient(url, service_token)

for module in pkgutil.walk_packages(throng_client.__path__, "throng_client."):
    importlib.import_module(module.name)


def call(operation, *path, client=shop, **arguments):
    """Repeats a request while its rule says so, as during the first election."""
    while isinstance(answer := operation.sync(*path, client=client, **arguments), Problem):
        assert answer.rule == "retry", answer
        time.sleep(0.2)
    return answer


seller = {"throng_user": "sub:seller"}
group = NewGroup(NewGroupClass.GROUP, members=["sub:buyer"])
order = call(create_channel, body=group, idempotency_key="order 1042", **seller).id
call(change_channel, order, body=Settings(name="Order 1042"), **seller)
call(add_member, order, "sub:courier", **seller)
invoice = call(upload_file, order, body=File(io.BytesIO(b"12 euros")), name="invoice.txt", **seller)
thanks = NewMessage(text="Thank you for your order.", files=[invoice])
seq = call(send_message, order, body=thanks, idempotency_key="thanks 1042", **seller).seq
hook = call(create_hook, order, body=NewHook("Parcels"), **seller)
assert call(post_to_hook, hook.path.split("/")[-1], body=HookPayload(text="On its way."), client=throng_client.Client(url)) == "ok"

token = call(issue_token, body=NewToken(subject="buyer", device="00112233aabbccdd")).access_token
buyer = throng_client.AuthenticatedClient(url, token)
texts = [event.text for event in call(read_events, order, client=buyer).events if event.kind == EventKind.MESSAGE]
assert texts == ["Thank you for your order.", "On its way."], texts
link = call(list_file_links, order, seq, client=buyer).files[0]
assert httpx.get(url + link.url).text == "12 euros"
refusal = change_channel.sync(order, client=buyer, body=Settings(name="Mine"))
assert refusal.code == ProblemCode.FORBIDDEN, refusal

call(erase_user, "sub:buyer")
while call(show_erasure, "sub:buyer").state != ErasureStage.ERASED:
    time.sleep(0.2)
print("the backend in Python is done")

"""Runs the examples of docs/how-to/clients/agents.md with scripted models. The argument is a new directory."""

import asyncio
import os
import re
import sys
from pathlib import Path

import httpx
from google.genai import _mcp_utils
from langchain_core.language_models.fake_chat_models import GenericFakeChatModel
from langchain_core.messages import AIMessage
from mcp.types import Tool
from pydantic_ai.messages import ModelResponse, TextPart, ToolCallPart
from pydantic_ai.models.function import FunctionModel

BIG = 2047948614742839297
URL, TOKEN = os.environ["HEDGEROW_URL"], os.environ["HEDGEROW_TOKEN"]
folder = Path(sys.argv[1])
page = Path("../../docs/how-to/clients/agents.md").read_text(encoding="utf-8")
http = httpx.Client(base_url=URL, headers={"Authorization": f"Bearer {TOKEN}"}, timeout=60)


def code(language):
    return "".join(re.findall(f"```{language}\n(.*?)```", page, re.S))


class Script(GenericFakeChatModel):
    def bind_tools(self, tools, **options):
        return self


def caller(tool, arguments):
    """A model that calls one tool, and repeats its answer."""

    def respond(messages, _):
        last = messages[-1].parts[-1]
        return ModelResponse([TextPart(str(last.content)) if len(messages) > 1 else ToolCallPart(tool, arguments)])

    return FunctionModel(respond)


examples = {}
exec(code("python"), examples)
http.post("/v1/graphs", json={"name": "posts"}).raise_for_status()

write = {"graph": "posts", "branch": "main", "cypher": f"CREATE (p:Post {{id: {BIG}}}) RETURN p.id", "message": None}
script = Script(messages=iter([AIMessage("", tool_calls=[{"name": "write", "args": write, "id": "1"}]), "Done"]))
answer = asyncio.run(examples["ask"](script, "Add a post"))[-2].text
assert f'[["{BIG}"]]' in answer, answer

for tool, arguments in ("remember", {"facts": [{"text": "Ann likes tea."}]}), ("recall", {}):
    answer = asyncio.run(examples["chat"](caller(tool, arguments), "Hello", str(folder / "memory")))
assert "Ann likes tea." in answer, answer

types = {"kind": "enum(a, b)?", "price": "Decimal(9,2)", "tags": "[String]?"}
stored = {"cypher": "RETURN $kind, $price, $tags", "types": types}
http.put("/v1/graphs/posts/stored-queries/priced", json=stored).raise_for_status()
http.put("/v1/graphs/posts/memory").raise_for_status()
# A token that names its graphs gets their stored queries as tools.
limited = http.post("/v1/tokens", json={"name": "robin", "right": "write", "graphs": ["posts"]}).json()["token"]
http.headers["Authorization"] = f"Bearer {limited}"
for path, expected in ("/mcp", "priced"), ("/mcp/memory/posts", "remember"):
    tools = http.post(path, json={"jsonrpc": "2.0", "id": 1, "method": "tools/list"}).json()["result"]["tools"]
    converted = _mcp_utils.mcp_to_gemini_tools([Tool(**each) for each in tools])
    assert any(expected in each.function_declarations[0].name for each in converted)

print("all as expected")

/** Colours code with highlight.js. It loads when the first block of code names its language. */

import bash from "highlight.js/lib/languages/bash";
import c from "highlight.js/lib/languages/c";
import cpp from "highlight.js/lib/languages/cpp";
import csharp from "highlight.js/lib/languages/csharp";
import css from "highlight.js/lib/languages/css";
import diff from "highlight.js/lib/languages/diff";
import dockerfile from "highlight.js/lib/languages/dockerfile";
import go from "highlight.js/lib/languages/go";
import ini from "highlight.js/lib/languages/ini";
import java from "highlight.js/lib/languages/java";
import javascript from "highlight.js/lib/languages/javascript";
import json from "highlight.js/lib/languages/json";
import kotlin from "highlight.js/lib/languages/kotlin";
import php from "highlight.js/lib/languages/php";
import python from "highlight.js/lib/languages/python";
import ruby from "highlight.js/lib/languages/ruby";
import rust from "highlight.js/lib/languages/rust";
import sql from "highlight.js/lib/languages/sql";
import swift from "highlight.js/lib/languages/swift";
import typescript from "highlight.js/lib/languages/typescript";
import xml from "highlight.js/lib/languages/xml";
import yaml from "highlight.js/lib/languages/yaml";
import { createLowlight } from "lowlight";

/** Some patterns take a time that grows with the square of the length. Longer code stays plain. */
const CHARS_MAX = 4_000;

const lowlight = createLowlight({
  bash,
  c,
  cpp,
  csharp,
  css,
  diff,
  dockerfile,
  go,
  ini,
  java,
  javascript,
  json,
  kotlin,
  php,
  python,
  ruby,
  rust,
  sql,
  swift,
  typescript,
  xml,
  yaml,
});

export interface Span {
  readonly text: string;
  /** A class of the style sheet. */
  readonly kind: string | undefined;
}

const KINDS: Readonly<Record<string, string>> = {
  keyword: "keyword",
  name: "keyword",
  "selector-tag": "keyword",
  string: "string",
  regexp: "string",
  addition: "string",
  number: "number",
  literal: "number",
  attr: "number",
  comment: "comment",
  deletion: "deletion",
};

type Node = ReturnType<typeof lowlight.highlight>["children"][number];

function spansOf(node: Node, outer?: string): Span[] {
  if (node.type !== "element") return node.type === "text" ? [{ text: node.value, kind: outer }] : [];
  const [scope = ""] = node.properties.className as string[];
  return node.children.flatMap((child) => spansOf(child, KINDS[scope.replace("hljs-", "")] ?? outer));
}

/** The code in pieces, which together are its text. */
export function highlight(text: string, language: string): readonly Span[] {
  if (text.length > CHARS_MAX || !lowlight.registered(language)) return [{ text, kind: undefined }];
  return lowlight.highlight(language, text).children.flatMap((node) => spansOf(node));
}

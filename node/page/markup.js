/** Builds escaped HTML, and brings the document up to date with it. */

class Markup {
  constructor(text) {
    this.text = text;
  }
}

export const byId = (id) => document.getElementById(id);

/** A template in which every value is escaped, except other markup. Null and false are left out. */
export function html(parts, ...values) {
  return new Markup(parts.reduce((text, part, index) => text + textOf(values[index - 1]) + part));
}

function textOf(value) {
  if (value instanceof Markup) return value.text;
  if (Array.isArray(value)) return value.map(textOf).join("");
  if (value == null || value === false) return "";
  return String(value).replace(/[&<>"']/g, (character) => `&#${character.charCodeAt()};`);
}

/**
 * Shows content in an element. Only changes what differs, so that focus and selected text survive a refresh, and live
 * regions announce only news.
 */
export function put(id, content) {
  const [element, wanted] = [byId(id), document.createElement("template")];
  wanted.innerHTML = textOf(content);
  patchChildren(element, wanted.content);
}

function patchChildren(parent, wantedParent) {
  const wanted = [...wantedParent.childNodes];
  wanted.forEach((node, index) => {
    const present = parent.childNodes[index];
    if (!present) parent.append(node);
    else if (present.nodeName !== node.nodeName) present.replaceWith(node);
    else if (node instanceof Element) patchElement(present, node);
    else if (present.data !== node.data) present.data = node.data;
  });
  while (parent.childNodes.length > wanted.length) parent.lastChild.remove();
}

function patchElement(element, wanted) {
  for (const name of element.getAttributeNames()) if (!wanted.hasAttribute(name)) element.removeAttribute(name);
  for (const { name, value } of wanted.attributes) {
    if (element.getAttribute(name) !== value) element.setAttribute(name, value);
  }
  patchChildren(element, wanted);
}

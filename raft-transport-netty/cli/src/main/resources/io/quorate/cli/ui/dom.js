// SPDX-License-Identifier: Apache-2.0
// Describes elements, and patches the document to match. A string only ever becomes a text node.

const SVG_TAGS = new Set(['svg', 'g', 'path', 'rect', 'circle', 'line', 'text', 'title']);

const isShown = value => value !== null && value !== undefined && value !== false;
const flatten = children => [children].flat(Infinity).filter(isShown);

/** Describes an element. Attributes and children that are null, undefined or false are left out. */
export function h(tag, attributes, ...children) {
  return {tag, attributes, children};
}

/** Changes only what differs, so that the focus and selected text survive a refresh. */
export function render(parent, children) {
  let node = parent.firstChild;
  for (const child of flatten(children)) {
    if (!node || node.localName !== child.tag) {
      const created = create(child.tag);
      if (node) node.replaceWith(created);
      else parent.append(created);
      node = created;
    }
    if (child.tag) update(node, child);
    else if (node.data !== String(child)) node.data = child;
    node = node.nextSibling;
  }
  while (node) {
    const next = node.nextSibling;
    node.remove();
    node = next;
  }
}

function create(tag) {
  if (!tag) return document.createTextNode('');
  return SVG_TAGS.has(tag) ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createElement(tag);
}

function update(element, {attributes, children}) {
  for (const name of element.getAttributeNames()) {
    if (!isShown(attributes[name])) element.removeAttribute(name);
  }
  for (const [name, value] of Object.entries(attributes)) {
    if (isShown(value) && element.getAttribute(name) !== String(value)) element.setAttribute(name, value);
  }
  render(element, children);
}

// Renders the runbooks and the pages to which they link. Markdown becomes templates, so no text is parsed as HTML.
import { notice, spinner } from "../components/widgets.js";
import { html, nothing, parseMarkdown } from "../libraries.js";
import { requestRender } from "../rendering.js";

const DOCUMENT = /^\/((?:runbooks|getting-started|guides|concepts|reference)\/[a-z-]+)\.md$/;

let current = {};

export function documentPage({ path, parameters }) {
  if (current.path !== path) {
    current = { path };
    load(current);
  }
  if (!current.tokens) {
    return current.error ? notice("warning", `Could not load: ${current.error.message}`) : spinner();
  }
  if (current.anchor !== parameters.at) {
    current.anchor = parameters.at;
    requestAnimationFrame(() => document.getElementById(`section-${parameters.at}`)?.scrollIntoView());
  }
  return html`<article class="card card-body mb-3 document">${current.tokens.map(render)}</article>`;
}

async function load(page) {
  try {
    const response = await fetch(`/${page.path}.md`);
    if (!response.ok) {
      throw new Error(`status ${response.status}`);
    }
    page.tokens = parseMarkdown(await response.text());
  } catch (error) {
    page.error = error;
  }
  requestRender();
}

const children = (token) => token.tokens?.map(render) ?? token.text;

const RENDERERS = {
  heading: renderHeading,
  paragraph: (token) => html`<p>${children(token)}</p>`,
  blockquote: (token) => html`<blockquote>${children(token)}</blockquote>`,
  code: ({ text }) => html`<pre class="p-2 bg-body-tertiary" tabindex="0"><code>${text}</code></pre>`,
  codespan: ({ text }) => html`<code>${text}</code>`,
  strong: (token) => html`<strong>${children(token)}</strong>`,
  em: (token) => html`<em>${children(token)}</em>`,
  link: renderLink,
  list: ({ ordered, start, items }) =>
    ordered ? html`<ol start=${start}>${items.map(render)}</ol>` : html`<ul>${items.map(render)}</ul>`,
  list_item: (token) => html`<li>${children(token)}</li>`,
  table: ({ header, rows }) => html`
    <table class="table">
      <thead><tr>${header.map((cell) => html`<th scope="col">${children(cell)}</th>`)}</tr></thead>
      <tbody>${rows.map((row) => html`<tr>${row.map((cell) => html`<td>${children(cell)}</td>`)}</tr>`)}</tbody>
    </table>
  `,
  html: ({ text }) => (text.startsWith("<!--") ? nothing : text),
};

function render(token) {
  return (RENDERERS[token.type] ?? children)(token);
}

function renderHeading(token) {
  const id = `section-${token.text.toLowerCase().replace(/[^\w -]/g, "").replaceAll(" ", "-")}`;
  if (token.depth === 1) {
    return html`<h1>${children(token)}</h1>`;
  }
  return token.depth === 2 ? html`<h2 id=${id}>${children(token)}</h2>` : html`<h3 id=${id}>${children(token)}</h3>`;
}

/** A link to a file of the repository that the gateway does not serve becomes text. */
function renderLink(token) {
  const url = new URL(token.href, `${location.origin}/${current.path}.md`);
  if (url.origin !== location.origin) {
    return url.protocol === "https:" ? html`<a href=${url} rel="noreferrer">${children(token)}</a>` : children(token);
  }
  const page = DOCUMENT.exec(url.pathname)?.[1];
  return page ? html`<a href="#/${page}${url.hash && `?at=${url.hash.slice(1)}`}">${children(token)}</a>` : children(token);
}

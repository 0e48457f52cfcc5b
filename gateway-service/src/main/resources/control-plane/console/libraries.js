// The third-party modules, served from WebJars. lit-html inserts every interpolated value as text, never as markup.

export { html, nothing, render, svg } from "/webjars/lit-html/lit-html.js";
export { guard } from "/webjars/lit-html/directives/guard.js";
export { keyed } from "/webjars/lit-html/directives/keyed.js";
export { repeat } from "/webjars/lit-html/directives/repeat.js";
export { default as uPlot } from "/webjars/uplot/dist/uPlot.esm.js";
export { lexer as parseMarkdown } from "/webjars/marked/lib/marked.esm.js";

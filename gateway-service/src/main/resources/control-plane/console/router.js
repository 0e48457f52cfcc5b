// A route is the URL fragment #/SECTION/ID?PARAMETERS, so every page and filter can be linked.

import { requestRender } from "./rendering.js";

export function currentRoute() {
  const [, path = "", search = ""] = /^#\/([^?]*)\??(.*)$/.exec(location.hash) ?? [];
  const [section, id] = path.split("/");
  return { path, section, id, parameters: Object.fromEntries(new URLSearchParams(search)) };
}

/** Returns "?a=1&b=2" for the parameters that have a value, or an empty string. */
export function queryString(parameters) {
  const text = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value)).toString();
  return text && `?${text}`;
}

export function href(section, id, parameters = {}) {
  return `#/${section}${id ? `/${encodeURIComponent(id)}` : ""}${queryString(parameters)}`;
}

/** Changes parameters of the current route without adding a history entry. An empty value removes a parameter. */
export function setParameters(changes) {
  const { path, parameters } = currentRoute();
  history.replaceState(null, "", `#/${path}${queryString({ ...parameters, ...changes })}`);
  requestRender();
}

import { html } from "./libraries.js";

const STORAGE_KEY = "holdfast.theme";
const THEMES = { system: "System theme", light: "Light", dark: "Dark" };
const prefersDark = matchMedia("(prefers-color-scheme: dark)");

const selectedTheme = () => localStorage.getItem(STORAGE_KEY) ?? "system";

function applyTheme() {
  const dark = selectedTheme() === "system" ? prefersDark.matches : selectedTheme() === "dark";
  document.documentElement.dataset.bsTheme = dark ? "dark" : "light";
}

export function initTheme() {
  prefersDark.addEventListener("change", applyTheme);
  applyTheme();
}

export function themeSelector() {
  const select = (event) => {
    localStorage.setItem(STORAGE_KEY, event.target.value);
    applyTheme();
  };
  return html`
    <select class="form-select form-select-sm w-auto" aria-label="Theme" @change=${select}>
      ${Object.entries(THEMES).map(
        ([name, text]) => html`<option value=${name} ?selected=${name === selectedTheme()}>${text}</option>`,
      )}
    </select>
  `;
}

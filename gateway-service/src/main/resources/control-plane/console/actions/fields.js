// The inputs of an action's dialog.
//
// A field is an object with:
//   name, label, help   its key in the values, and its texts
//   options             pairs of a value and its text, for a selection
//   type, pattern       attributes of an input
//   value               the initial value
//   required            whether it must be filled in before submitting
//   dryRunValue         stands in for an empty value in the dry run
//   affectsDryRun       whether a change repeats the dry run
//   when(values)        whether it applies

import { html, nothing } from "../libraries.js";

export const OPTIONAL_REASON = { name: "reason", label: "Reason (optional)" };
export const REQUIRED_REASON = { name: "reason", label: "Reason", required: true, dryRunValue: "dry run" };

const applies = (field, values) => field.when?.(values) ?? true;

export function initialValues(fields) {
  return Object.fromEntries(fields.map((field) => [field.name, field.value ?? field.options?.[0][0] ?? ""]));
}

/** Returns the values of the fields that apply and are not empty. */
export function requestValues(fields, values, dryRun) {
  const entries = fields
    .filter((field) => applies(field, values))
    .map((field) => [field.name, values[field.name].trim() || (dryRun && field.dryRunValue)]);
  return Object.fromEntries(entries.filter(([, value]) => value));
}

export function renderField(field, values, onInput) {
  if (!applies(field, values)) {
    return nothing;
  }
  const id = `field-${field.name}`;
  const helpId = field.help ? `${id}-help` : nothing;
  const input = (event) => onInput(field, event.target.value);
  const option = ([value, text]) => html`
    <option value=${value} ?selected=${value === values[field.name]}>${text}</option>
  `;
  const control = field.options
    ? html`
        <select id=${id} class="form-select" aria-describedby=${helpId} @change=${input}>
          ${field.options.map(option)}
        </select>
      `
    : html`
        <input
          id=${id}
          class="form-control"
          type=${field.type ?? "text"}
          step=${field.type ? 1 : nothing}
          maxlength="1000"
          pattern=${field.pattern ?? nothing}
          ?required=${field.required}
          aria-describedby=${helpId}
          value=${values[field.name]}
          @input=${input}
        />
      `;
  return html`
    <div class="mb-3">
      <label class="form-label" for=${id}>${field.label}</label>
      ${control}
      ${field.help ? html`<div id=${helpId} class="form-text">${field.help}</div>` : nothing}
    </div>
  `;
}

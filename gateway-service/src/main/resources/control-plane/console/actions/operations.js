import { href } from "../router.js";
import { OPTIONAL_REASON } from "./fields.js";
import { upgradeActions } from "./upgrades.js";

/** The common part of actions that start an operation: preview its steps, and then show its progress. */
export const STARTS_OPERATION = {
  preview: ({ steps }) => `Steps: ${steps.map((step) => step.id ?? step.kind).join(", ")}.`,
  next: (operation) => href("operations", operation.id),
};

export function nodeAction({ id, adminState }) {
  const action = (label, verb, description) => ({
    ...STARTS_OPERATION,
    label,
    subject: id,
    path: `/nodes/${id}/${verb}`,
    fields: [OPTIONAL_REASON],
    description,
  });
  return adminState === "ENABLED"
    ? action(
        "Drain",
        "drain",
        `${id} receives no new requests, and finishes those in flight. It stays out of service until you enable it.`,
      )
    : action("Enable", "enable", `${id} receives traffic again once it is healthy.`);
}

export function operationActions(operation) {
  const { id, type, steps, cancellable, state } = operation;
  const confirm = (step) => ({
    label: "Confirm",
    key: step.id,
    subject: step.id,
    path: `/operations/${id}/confirm`,
    body: () => ({ step: step.id }),
    description: step.detail ?? "The operation continues with the next step.",
  });
  const cancel = {
    label: "Cancel operation",
    path: `/operations/${id}/cancel`,
    description: `No further steps start. A draining or restarting node is returned to service, a live drill
        undoes its changes, and an upgrade removes its replication.`,
  };
  return [
    ...(type === "UPGRADE" ? upgradeActions(operation) : steps.filter((step) => step.awaitingApproval).map(confirm)),
    cancellable && state !== "CANCELLING" && cancel,
  ];
}

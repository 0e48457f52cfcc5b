-- When the observer last turned the node DOWN, oldest first, as far as the damping of flapping looks back; so a restart of the
-- observer releases no node that has to prove itself. Written by health-service.
ALTER TABLE opinion ADD COLUMN falls jsonb NOT NULL DEFAULT '[]';

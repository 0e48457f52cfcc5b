package dev.holdfast.controller.rollout;

import dev.holdfast.controller.api.Progress;
import java.util.List;

/** The rules by which the nodes of one StatefulSet may be stopped. An instance serves one step of a rollout. */
interface Quorum {

    /** For pods that have no roles: observers, and a store with one server. One may stop while the others are ready. */
    Quorum WITHOUT_ROLES = new Quorum() {
        @Override
        public Roles roles() {
            return Roles.NONE;
        }

        @Override
        public Progress request(PodState pod) {
            return Progress.DONE;
        }
    };

    Roles roles();

    /** Asks for the pod's server to be made dispensable. Is done if the pod may be evicted now. */
    Progress request(PodState pod);

    /** Ends the requests whose pods have been replaced. Is done if none remains. */
    default Progress complete(List<PodState> pods) {
        return Progress.DONE;
    }
}

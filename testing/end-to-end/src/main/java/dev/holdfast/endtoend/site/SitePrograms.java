package dev.holdfast.endtoend.site;

import dev.holdfast.endtoend.RunningQuickstart;
import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.service.CompactRuntime;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** The commands that run one build of Holdfast in the data directory. Settings are Spring properties. */
public interface SitePrograms {

    /** A command with its environment variables. */
    record Program(List<String> command, Map<String, String> environment) {

        /** Returns a program that receives its settings in the environment. */
        public static Program withSettings(List<String> command, Map<String, Object> settings) {
            return new Program(
                    command,
                    Map.of("SPRING_APPLICATION_JSON", JsonMapper.shared().writeValueAsString(settings)));
        }
    }

    /** Extracts a build into the data directory. */
    interface Factory {
        SitePrograms prepare(QuickstartDirectory data) throws IOException;
    }

    Program agent(Map<String, Object> settings) throws IOException;

    Program gateway(Map<String, Object> settings) throws IOException;

    /** @param settings those of each control service, by its name */
    Program controlPlane(String name, Map<String, Map<String, Object>> settings) throws IOException;

    /** Returns the programs of the build under test. */
    static SitePrograms current(QuickstartDirectory data) throws IOException {
        CompactRuntime runtime = CompactRuntime.prepare(RunningQuickstart.home(), data, false);
        return new SitePrograms() {
            @Override
            public Program agent(Map<String, Object> settings) {
                return Program.withSettings(runtime.agentCommand(), settings);
            }

            @Override
            public Program gateway(Map<String, Object> settings) {
                return Program.withSettings(runtime.gatewayCommand(), settings);
            }

            @Override
            public Program controlPlane(String name, Map<String, Map<String, Object>> settings) throws IOException {
                return new Program(runtime.controlPlaneCommand(name, settings), Map.of());
            }
        };
    }
}

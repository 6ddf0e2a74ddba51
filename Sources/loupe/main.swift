import CStartup
import POSIX

var commandLine: [String] = []
while let argument = loupe_argument(Int32(commandLine.count + 1)) {
  commandLine.append(String(cString: argument))
}
exit(Program(arguments: commandLine).run())

import CStartup
#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

var commandLine: [String] = []
while let argument = loupe_argument(Int32(commandLine.count + 1)) {
  commandLine.append(String(cString: argument))
}
exit(Program(arguments: commandLine).run())

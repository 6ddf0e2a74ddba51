#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// A child process whose environment variables point it to the served databases.
struct ChildProgram {
  private let identifier: pid_t

  /// - Returns: nil, with `errno` set, if the program cannot be started.
  init?(_ words: [String], variables: [(name: String, value: String)]) {
    for (name, value) in variables { setenv(name, value, 1) }
    var arguments: [UnsafeMutablePointer<CChar>?] = words.map { strdup($0) }
    defer { for argument in arguments { free(argument) } }
    arguments.append(nil)
    var child: pid_t = 0
    let status = StackLimit.withInherited {
      posix_spawnp(&child, words[0], nil, nil, arguments, environ)
    }
    guard status == 0 else {
      errno = status
      return nil
    }
    identifier = child
  }

  /// The exit status as a shell would report it; nil while the program is running.
  func exitStatus() -> Int32? {
    var status: Int32 = 0
    guard waitpid(identifier, &status, WNOHANG) == identifier else { return nil }
    let signal = status & 0x7F
    return signal == 0 ? (status >> 8) & 0xFF : 128 + signal
  }

  /// Forwards a termination request to the program as SIGTERM.
  func terminate() { kill(identifier, SIGTERM) }
}

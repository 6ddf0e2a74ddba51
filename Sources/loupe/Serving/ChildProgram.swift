import POSIX

/// A child process whose environment variables point it to the served databases.
struct ChildProgram {
  let identifier: pid_t

  /// - Parameter output: a file for all of its output. It then has no input, and leads a process
  ///   group.
  /// - Returns: nil, with `errno` set, if the program cannot be started.
  init?(_ words: [String], variables: [(name: String, value: String)], output: Int32? = nil) {
    for (name, value) in variables { setenv(name, value, 1) }
    var arguments: [UnsafeMutablePointer<CChar>?] = words.map { strdup($0) }
    defer { for argument in arguments { free(argument) } }
    arguments.append(nil)
    var (actions, attributes) = (zeroed(SpawnActions.self), zeroed(SpawnAttributes.self))
    posix_spawn_file_actions_init(&actions)
    posix_spawnattr_init(&attributes)
    defer {
      posix_spawn_file_actions_destroy(&actions)
      posix_spawnattr_destroy(&attributes)
    }
    if let output {
      posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0)
      for stream in [STDOUT_FILENO, STDERR_FILENO] {
        posix_spawn_file_actions_adddup2(&actions, output, stream)
      }
      posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETPGROUP))
    }
    var child: pid_t = 0
    let status = StackLimit.withInherited {
      posix_spawnp(&child, words[0], &actions, &attributes, arguments, environ)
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

  /// Ends the processes of the group that the program leads, and their descendants.
  func killGroup() {
    let members = ProcessTable.members(of: [identifier])
    kill(-identifier, SIGKILL)
    for member in members { kill(member.process, SIGKILL) }
  }
}

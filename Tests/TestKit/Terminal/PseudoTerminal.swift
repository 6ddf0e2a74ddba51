import POSIX

/// Runs a program in a pseudo-terminal and emulates its screen.
///
///     test ── keys ──► master │ slave ──► program
///          ◄─ screen ─────────┘
public final class PseudoTerminal {
  public private(set) var screen: VirtualScreen
  /// All bytes that the program has written.
  public private(set) var output: [UInt8] = []

  private let master: Int32
  private let process: pid_t
  private var exitStatus: Int32?

  /// The default timeout of ``wait(upToMilliseconds:for:)``. It is long to allow for busy machines.
  public static let waitLimitMilliseconds = 10_000

  /// Starts a program.
  /// - Parameters:
  ///   - program: the executable's path.
  ///   - environment: the program's complete environment.
  /// - Returns: nil if there is no pseudo-terminal, or the program cannot be started.
  public init?(
    _ program: String, arguments: [String] = [], environment: [String: String] = [:],
    screen: VirtualScreen = VirtualScreen()
  ) {
    guard let (master, name) = openPseudoTerminal() else { return nil }
    _ = fcntl(master, F_SETFD, FD_CLOEXEC)
    self.master = master
    self.screen = screen
    Self.setSize(of: master, screen.columns, screen.rows)
    let variables = environment.map { "\($0.key)=\($0.value)" }.sorted()
    let started = Self.start(
      program, [program] + arguments, variables, terminal: name)
    guard let started else {
      close(master)
      return nil
    }
    process = started
  }

  deinit {
    if exitStatus == nil {
      kill(process, SIGKILL)
      waitpid(process, nil, 0)
    }
    close(master)
  }

  /// Sends text as keyboard input.
  public func send(_ text: String) { send(Array(text.utf8)) }

  /// Sends raw bytes as keyboard input.
  public func send(_ bytes: [UInt8]) {
    var rest = bytes[...]
    while !rest.isEmpty {
      let part = Array(rest.prefix(1024))
      let written = write(master, part, part.count)
      guard written > 0 else { return }
      rest = rest.dropFirst(written)
      receive(upToMilliseconds: 0)
    }
  }

  /// Reads output until the screen satisfies `condition`.
  /// - Returns: false on timeout.
  public func wait(
    upToMilliseconds limit: Int = PseudoTerminal.waitLimitMilliseconds,
    for condition: (VirtualScreen) -> Bool
  ) -> Bool {
    let end = Self.nowMilliseconds() + limit
    while !condition(screen) {
      let left = end - Self.nowMilliseconds()
      guard left > 0, receive(upToMilliseconds: left) || condition(screen) else { return false }
    }
    return true
  }

  /// Reads output until the program has been quiet for `quietMilliseconds`.
  public func waitUntilQuiet(quietMilliseconds: Int = 150) {
    while receive(upToMilliseconds: quietMilliseconds) {}
  }

  /// Resizes the terminal, which notifies the program.
  public func resize(columns: Int, rows: Int) {
    screen.resize(columns: columns, rows: rows)
    Self.setSize(of: master, columns, rows)
  }

  /// Sends a signal to the program.
  public func signal(_ number: Int32) { kill(process, number) }

  /// Waits for the program to exit.
  /// - Returns: its exit code, or nil if it was killed by a signal or did not exit in time.
  public func exitCode(upToMilliseconds limit: Int = PseudoTerminal.waitLimitMilliseconds) -> Int32?
  {
    let end = Self.nowMilliseconds() + limit
    while exitStatus == nil, Self.nowMilliseconds() < end {
      _ = receive(upToMilliseconds: 10)
      var status: Int32 = 0
      if waitpid(process, &status, WNOHANG) == process { exitStatus = status }
    }
    guard let exitStatus, exitStatus & 0x7F == 0 else { return nil }
    return (exitStatus >> 8) & 0xFF
  }

  /// Reads available output and feeds it to the screen.
  /// - Returns: whether there was any output.
  @discardableResult
  private func receive(upToMilliseconds limit: Int) -> Bool {
    var polled = pollfd(fd: master, events: Int16(POLLIN), revents: 0)
    guard poll(&polled, 1, Int32(clamping: limit)) > 0 else { return false }
    var bytes = [UInt8](repeating: 0, count: 65536)
    let count = read(master, &bytes, bytes.count)
    guard count > 0 else {
      usleep(10_000)
      return false
    }
    output += bytes[..<count]
    screen.feed(Array(bytes[..<count]))
    if !screen.responses.isEmpty {
      let responses = screen.responses
      screen.responses = []
      _ = write(master, responses, responses.count)
    }
    return true
  }

  private static func setSize(of descriptor: Int32, _ columns: Int, _ rows: Int) {
    var size = winsize(
      ws_row: UInt16(rows), ws_col: UInt16(columns), ws_xpixel: 0, ws_ypixel: 0)
    _ = ioctl(descriptor, UInt(TIOCSWINSZ), &size)
  }

  private static func nowMilliseconds() -> Int {
    var time = timespec()
    clock_gettime(CLOCK_MONOTONIC, &time)
    return time.tv_sec * 1000 + time.tv_nsec / 1_000_000
  }

  /// Starts a program in a new session, with `terminal` as its controlling terminal.
  private static func start(
    _ program: String, _ arguments: [String], _ variables: [String], terminal: String
  ) -> pid_t? {
    var (actions, attributes) = (zeroed(SpawnActions.self), zeroed(SpawnAttributes.self))
    posix_spawn_file_actions_init(&actions)
    posix_spawnattr_init(&attributes)
    defer {
      posix_spawn_file_actions_destroy(&actions)
      posix_spawnattr_destroy(&attributes)
    }
    // The program must receive signals even if this process blocks or ignores them.
    var none = sigset_t()
    var all = sigset_t()
    sigemptyset(&none)
    sigfillset(&all)
    posix_spawnattr_setsigmask(&attributes, &none)
    posix_spawnattr_setsigdefault(&attributes, &all)
    let flags =
      SystemConstant.spawnInNewSession | Int16(POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF)
    posix_spawnattr_setflags(&attributes, flags)
    posix_spawn_file_actions_addopen(&actions, 0, terminal, O_RDWR, 0)
    posix_spawn_file_actions_adddup2(&actions, 0, 1)
    posix_spawn_file_actions_adddup2(&actions, 0, 2)
    let argumentPointers = arguments.map { strdup($0) } + [nil]
    let variablePointers = variables.map { strdup($0) } + [nil]
    defer { for pointer in argumentPointers + variablePointers { free(pointer) } }
    var process: pid_t = 0
    let code = posix_spawn(
      &process, program, &actions, &attributes, argumentPointers, variablePointers)
    return code == 0 ? process : nil
  }
}

// The system's C library. This is the only module that chooses between Glibc and Darwin, and it
// gives one spelling to each declaration that differs between them.

#if canImport(Glibc)
  @_exported import Glibc

  /// The file actions of `posix_spawn`.
  public typealias SpawnActions = posix_spawn_file_actions_t
  /// The attributes of `posix_spawn`.
  public typealias SpawnAttributes = posix_spawnattr_t
  /// The variable in which `pthread_create` stores a thread's ID.
  public typealias ThreadIDStorage = pthread_t

  /// The constants whose types differ, or that one system's module lacks.
  public enum SystemConstant {
    public static let stackLimit = __rlimit_resource_t(RLIMIT_STACK.rawValue)
    public static let addressSpaceLimit = __rlimit_resource_t(RLIMIT_AS.rawValue)
    public static let realTimer = __itimer_which_t(ITIMER_REAL.rawValue)
    public static let ownUsage = RUSAGE_SELF.rawValue
    public static let childrenUsage = RUSAGE_CHILDREN.rawValue
    /// `POSIX_SPAWN_SETSID`.
    public static let spawnInNewSession: Int16 = 0x80
  }

  extension stat {
    public var modificationTime: timespec { st_mtim }
  }

  extension sigaction {
    public var handler: sig_t? {
      get { __sigaction_handler.sa_handler }
      set { __sigaction_handler.sa_handler = newValue }
    }
  }

  /// Makes a file's contents durable.
  public func systemSync(_ descriptor: Int32) -> Int32 { fdatasync(descriptor) }

  /// Opens a pseudo-terminal.
  /// - Returns: the master's file descriptor and the slave's path.
  public func openPseudoTerminal() -> (master: Int32, name: String)? {
    // The Glibc module lacks posix_openpt(), and its two requests, TIOCSPTLCK and TIOCGPTN.
    let (unlockRequest, numberRequest): (UInt, UInt) = (0x4004_5431, 0x8004_5430)
    let master = open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC)
    var number: UInt32 = 0
    var isLocked: Int32 = 0
    guard master >= 0, ioctl(master, unlockRequest, &isLocked) == 0,
      ioctl(master, numberRequest, &number) == 0
    else { return nil }
    return (master, "/dev/pts/\(number)")
  }
#else
  @_exported import Darwin

  /// The file actions of `posix_spawn`.
  public typealias SpawnActions = posix_spawn_file_actions_t?
  /// The attributes of `posix_spawn`.
  public typealias SpawnAttributes = posix_spawnattr_t?
  /// The variable in which `pthread_create` stores a thread's ID.
  public typealias ThreadIDStorage = pthread_t?

  /// The constants whose types differ, or that one system's module lacks.
  public enum SystemConstant {
    public static let stackLimit = RLIMIT_STACK
    public static let addressSpaceLimit = RLIMIT_AS
    public static let realTimer = ITIMER_REAL
    public static let ownUsage = RUSAGE_SELF
    public static let childrenUsage = RUSAGE_CHILDREN
    public static let spawnInNewSession = Int16(POSIX_SPAWN_SETSID)
  }

  extension stat {
    public var modificationTime: timespec { st_mtimespec }
  }

  extension sigaction {
    public var handler: sig_t? {
      get { __sigaction_u.__sa_handler }
      set { __sigaction_u.__sa_handler = newValue }
    }
  }

  /// Makes a file's contents durable. `fsync` would leave them in the drive's cache.
  public func systemSync(_ descriptor: Int32) -> Int32 { fcntl(descriptor, F_FULLFSYNC) }

  /// Opens a pseudo-terminal.
  /// - Returns: the master's file descriptor and the slave's path.
  public func openPseudoTerminal() -> (master: Int32, name: String)? {
    let master = posix_openpt(O_RDWR | O_NOCTTY)
    guard master >= 0, grantpt(master) == 0, unlockpt(master) == 0, let name = ptsname(master)
    else { return nil }
    return (master, String(cString: name))
  }
#endif

/// A value for a C function to initialize, whether its type is a structure or a pointer.
public func zeroed<Value: BitwiseCopyable>(_ type: Value.Type) -> Value {
  withUnsafeTemporaryAllocation(
    byteCount: MemoryLayout<Value>.size, alignment: MemoryLayout<Value>.alignment
  ) { bytes in
    bytes.initializeMemory(as: UInt8.self, repeating: 0)
    return bytes.load(as: Value.self)
  }
}

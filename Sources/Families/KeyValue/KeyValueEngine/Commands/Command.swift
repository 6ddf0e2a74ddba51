import EngineAPI

/// An entry of the command table: the metadata checked before a command runs, and its handler.
final class Command: Sendable {
  typealias Handler = @Sendable (Call) throws(EngineError) -> Reply

  struct Flags: OptionSet, Sendable {
    let rawValue: Int
    /// The command may change the keyspace, and is logged if it does.
    static let write = Flags(rawValue: 1 << 0)
    static let readOnly = Flags(rawValue: 1 << 1)
    /// Rejected when memory is over `maxmemory` and nothing can be evicted.
    static let denyOutOfMemory = Flags(rawValue: 1 << 2)
    /// The command runs in O(1) or O(log N) time.
    static let fast = Flags(rawValue: 1 << 3)
    static let admin = Flags(rawValue: 1 << 4)
    static let publishSubscribe = Flags(rawValue: 1 << 5)
    /// The command may block the client.
    static let blocking = Flags(rawValue: 1 << 6)
    /// Not allowed between MULTI and EXEC.
    static let notInTransaction = Flags(rawValue: 1 << 7)
    /// Runs immediately between MULTI and EXEC instead of being queued.
    static let notQueued = Flags(rawValue: 1 << 8)
    /// Allowed in a RESP2 session that has subscriptions.
    static let whileSubscribed = Flags(rawValue: 1 << 9)
    /// The command runs other commands, which are logged as one record.
    static let executionUnit = Flags(rawValue: 1 << 10)
  }

  /// Keys whose positions depend on the arguments, in addition to those in the fixed range.
  enum MovableKeys: Sendable, Equatable {
    /// The word at this index is the number of keys that follow it.
    case counted(at: Int)
    /// The first half of the words after STREAMS.
    case streams
    /// The word after one of these lowercase subcommands.
    case afterSubcommand([String])
    /// The word after each STORE or STOREDIST, searching from this index.
    case geoDestinations(from: Int)
    /// The word after the last STORE option of SORT.
    case sortDestination
  }

  /// The positions of a command's keys, as COMMAND INFO reports them. All are 0 if it has no keys.
  struct KeySpec: Sendable, Equatable {
    var first: Int
    /// The position of the last key. A negative value counts from the end.
    var last: Int
    var step: Int
    var movable: MovableKeys?

    static let none = KeySpec(first: 0, last: 0, step: 0)
    static let one = KeySpec(first: 1, last: 1, step: 1)
    static let two = KeySpec(first: 1, last: 2, step: 1)
    static let all = KeySpec(first: 1, last: -1, step: 1)
    /// Every argument except the last is a key.
    static let allButLast = KeySpec(first: 1, last: -2, step: 1)
    static let pairs = KeySpec(first: 1, last: -1, step: 2)
    /// The word at `index` gives the number of keys that follow it.
    static func counted(at index: Int) -> KeySpec { none.and(.counted(at: index)) }

    /// The key follows one of these subcommands.
    static func after(_ subcommands: String...) -> KeySpec {
      none.and(.afterSubcommand(subcommands))
    }

    func and(_ movable: MovableKeys) -> KeySpec {
      KeySpec(first: first, last: last, step: step, movable: movable)
    }
  }

  /// The name in lowercase, as in Redis's error messages.
  let name: String
  /// The number of words, including the name. A negative value -n means at least n.
  let arity: Int
  let flags: Flags
  let keys: KeySpec
  let run: Handler

  init(
    _ name: String, _ arity: Int, _ flags: Flags, _ keys: KeySpec = .none,
    _ run: @escaping Handler
  ) {
    self.name = name
    self.arity = arity
    self.flags = flags
    self.keys = keys
    self.run = run
  }

  /// Whether the command is logged if it changes data. EXEC and scripts log the commands that they
  /// run, and CONFIG SET logs its evictions.
  var isLogged: Bool { flags.contains(.write) || name == "debug" }

  func accepts(wordCount: Int) -> Bool {
    arity >= 0 ? wordCount == arity : wordCount >= -arity
  }
}

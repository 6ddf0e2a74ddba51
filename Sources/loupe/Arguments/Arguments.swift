import Workbench
import Compression
import EngineAPI
import Lessons
import Shell
import Simulation

/// The parsed command line.
///
/// The parser is custom because swift-argument-parser would use 1.3 ms of the 2.7 ms budget for
/// running `loupe -c …`.
struct Arguments: Equatable {
  enum Command: Equatable {
    /// Runs the inputs, or starts the interactive prompt if there are none.
    case shell
    case run
    case pipe
    case serve
    case control
    case learn
    case test
    case histories
    case demo
    case maelstrom
    case help
    case version
    /// A planned command that is not implemented yet.
    case unimplemented(String)
  }

  /// A statement text or script file. Inputs run in command-line order.
  enum Input: Equatable {
    case text(String)
    case file(String)
  }

  struct UsageError: Error, Equatable {
    var message: String
    var hint: String?
  }

  var command = Command.shell
  /// The command whose help is wanted; nil for the overview.
  var helpTopic: String?
  var directory: String?
  /// Set if `directory` is an existing folder whose name could also have meant a family.
  var folderNamedLikeFamily: String?
  /// A dump or a database file, which is imported before the inputs or the prompt.
  var importedPath: String?
  var inputs: [Input] = []
  var family: String?
  var format: String?
  var seed: UInt64?
  var hasVirtualClock = false
  var keepsGoing = false
  var timeoutSeconds: Double?
  /// The memory limit for all statements together; nil to use the system's limits.
  var memoryBytes: Int?
  var variables: [Variable] = []
  var keepsHistory = true
  /// Per-family overrides of the default ports of `serve`.
  var ports: [Port] = []
  /// The address that `serve` listens on.
  var listeningAddress = "127.0.0.1"
  /// The host and ports that `serve` reports, if clients reach it through forwarded ports.
  var advertisedHost: String?
  var advertisedPorts: [Port] = []
  /// The control socket path for `serve` and `control`. Overrides `LOUPE_CONTROL`.
  var controlPath: String?
  /// `control` waits for the server to be ready.
  var waitsForServer = false
  /// `control` prints the server's addresses.
  var printsAddresses = false
  /// The TLS certificate and private key files of `serve`.
  var certificatePath: String?
  var keyPath: String?
  /// The address of an external server to send statements to.
  var serverAddress: String?
  /// The child program that `serve` runs. The server stops when it exits.
  var program: [String] = []
  /// Set by `--shake` or `--replay`.
  var shake: ApplicationShake.Settings?
  /// The shell command that judges each run.
  var checkCommand: String?
  /// The shell commands of `--setup`, `--worker` and `--race`.
  var setupCommands: [String] = []
  var workerCommands: [String] = []
  var raceCommands: [String] = []
  /// The commands that `control` sends.
  var controlCommands: [String] = []
  /// The lessons to run, for `learn` and `test`.
  var lessons: [String] = []
  /// The history files that `histories` checks.
  var histories: [String] = []
  /// `histories` draws witnesses even if its output is not a terminal.
  var isExplaining = false
  /// The names and parameters of the demos to run.
  var demonstrations: [String] = []
  /// Whether `demo` exits with a failure status after an unexpected result.
  var isChecking = false
  /// The workload that `maelstrom` serves.
  var workload: MaelstromWorkload?
  var testing = LessonRunner.Options()
  /// The file that `learn` writes the learner's progress to.
  var progressReportPath: String?
  /// The file to which `run` records a lesson's timed transcript.
  var castPath: String?
  /// Whether `run` plays a lesson at human typing speed.
  var hasHumanPace = false
  var opensPanes = false
  var allowsLessonPanes = true
  /// The file to which `test` writes the students' copy of an assignment.
  var handoutPath: String?
  /// A student's answers, which `learn` writes and `test` grades.
  var handInPath: String?
  /// The SVG file that a run is drawn to.
  var picturePath: String?
  var animatesPicture = false
  var pagePath: String?
  var pictureSize: PictureSize?

  struct Variable: Equatable {
    var name: String
    var value: String
  }

  struct Port: Equatable {
    /// The name of a family or of an ``AuxiliaryService``.
    var family: String
    /// The port number; 0 selects any free port.
    var number: Int
  }

  init() {}

  /// - Parameter kind: returns the file type at a path.
  init(parsing words: [String], kind: (String) -> PathKind = PathKind.init(of:)) throws(UsageError)
  {
    var rest = words[...]
    var positionals: [String] = []
    var readsOptions = true
    var given: [Usage.Option] = []
    while let word = rest.popFirst() {
      if readsOptions, word == "--" {
        if positionals.first == "serve" {
          program = Array(rest)
          break
        }
        readsOptions = false
      } else if readsOptions, word.hasPrefix("-"), word.count > 1 {
        given.append(try readOption(word, &rest, isServing: positionals.first == "serve"))
      } else {
        positionals.append(word)
      }
    }
    if command == .shell, let first = positionals.first, let last = positionals.last,
      first == "serve" || !Usage.commands.contains(first), Self.isDatabaseFile(last),
      kind(last) == .file
    {
      importedPath = positionals.removeLast()
    }
    try parsePositionals(positionals, kind)
    try checkServerOptions(given)
    if keyPath != nil, certificatePath == nil {
      throw UsageError(message: "--key needs --certificate")
    }
    if testing.isStrict || testing.isVerbose, command != .test, command != .help {
      throw UsageError(message: "--strict and --verbose work only with test")
    }
    if progressReportPath != nil, command != .learn, command != .help {
      throw UsageError(message: "--report works only with learn")
    }
    try checkAssignmentOptions()
    try checkScreenOptions()
  }

  private func checkAssignmentOptions() throws(UsageError) {
    guard command != .help else { return }
    let testsOne = command == .test && lessons.count == 1
    if handoutPath != nil, !testsOne || handInPath != nil {
      throw UsageError(message: "--publish works only with test and one assignment")
    }
    if testing.marksPath != nil, !testsOne || handInPath == nil {
      throw UsageError(message: "--marks works only with test and --hand-in")
    }
    if handInPath != nil, !testsOne, command != .learn {
      throw UsageError(
        message: "--hand-in works with learn, or with test and one assignment",
        hint: "To grade several hand-ins, name their folder.")
    }
  }

  // Positional arguments.

  private mutating func parsePositionals(_ positionals: [String], _ kind: (String) -> PathKind)
    throws(UsageError)
  {
    if command == .help { helpTopic = positionals.first }
    guard command == .shell, let first = positionals.first else { return }
    let others = Array(positionals.dropFirst())
    switch first {
    case "pipe":
      command = .pipe
      try rejectExtraArguments(others)
      if !inputs.isEmpty { throw UsageError(message: "pipe reads requests, not -c or -f") }
    case "serve":
      command = .serve
      if let word = others.first, try !parseAsFamily(word, kind(word)) { directory = word }
      try rejectExtraArguments(Array(others.dropFirst()))
    case "control":
      (command, controlCommands) = (.control, others)
      guard !others.isEmpty || waitsForServer || printsAddresses else {
        throw UsageError(message: "control needs a COMMAND", hint: "loupe control 'sql \\stop n1'")
      }
    case "run":
      command = .run
      guard !others.isEmpty else { throw UsageError(message: "run needs a FILE") }
      inputs += others.map { .file($0) }
    case "learn":
      (command, lessons) = (.learn, others)
    case "test":
      (command, lessons) = (.test, others)
      guard !others.isEmpty else { throw UsageError(message: "test needs a FILE") }
    case "histories":
      (command, histories) = (.histories, others)
      guard !others.isEmpty else { throw UsageError(message: "histories needs a FILE") }
    case "demo": (command, demonstrations) = (.demo, others)
    case "maelstrom":
      command = .maelstrom
      try rejectExtraArguments(others)
      guard workload != nil else {
        throw UsageError(message: "maelstrom needs --workload NAME", hint: Self.workloadHint)
      }
    case "help": parseHelp(others)
    case _ where KeywordAddress.isOne(first) && kind(first) != .folder:
      // Without quotes, the shell passes each keyword as an argument of its own.
      serverAddress = positionals.joined(separator: " ")
    case _ where first.contains("://"):
      serverAddress = first
      try rejectExtraArguments(others)
    case _ where Usage.unimplementedCommands.contains(first): command = .unimplemented(first)
    default:
      if try !parseAsFamily(first, kind(first)) {
        guard directory == nil else {
          throw UsageError(message: "only one data folder can be given")
        }
        directory = first
      }
      try rejectExtraArguments(others)
    }
  }

  private static func isDatabaseFile(_ path: String) -> Bool {
    let name = Codec.uncompressedName(path).lowercased()
    return [".sql", ".dump", ".db", ".sqlite", ".sqlite3"].contains(where: name.hasSuffix)
  }

  /// The command that loads ``importedPath``.
  var importCommand: String? {
    importedPath.map { path in
      let isPlain = !path.contains { $0.isWhitespace || "'\"\\:".contains($0) }
      return "\\import " + (isPlain ? path : QuotedText.quoted(path, with: UInt8(ascii: "'")))
    }
  }

  /// `loupe help WORDS` shows a command's page, or else runs `\help`.
  private mutating func parseHelp(_ words: [String]) {
    let topic: String = words.flatMap { $0.split { $0.isWhitespace || $0 == "'" } }.joined(
      separator: " ")
    if topic.isEmpty || Usage.article(on: topic) != nil {
      (command, helpTopic) = (.help, words.first)
    } else {
      inputs = [.text("\\help \(topic)")]
    }
  }

  /// Checks whether the argument in the DIR position names a family. An existing folder is always
  /// DIR.
  /// - Returns: whether the word names a family, which is then selected.
  /// - Throws: if it names a script or another file.
  private mutating func parseAsFamily(_ word: String, _ kind: PathKind) throws(UsageError) -> Bool {
    let named = families.canonicalName(of: word)
    if kind == .folder {
      if named != nil, family == nil { folderNamedLikeFamily = word }
      return false
    }
    if let named {
      if let family, families.canonicalName(of: family) != named {
        throw UsageError(
          message: "'\(word)' names a family, and --family names another",
          hint: "To keep data in a folder of that name, write ./\(word)")
      }
      family = named
      return true
    }
    let isScript =
      families.index(forScript: Codec.uncompressedName(word)) != nil || word.hasSuffix(".lesson.md")
    guard isScript || kind == .file else { return false }
    let runHint =
      isScript ? "To run it as a script: loupe run \(word)" : "To load its data: \\import \(word)"
    throw kind == .file
      ? UsageError(message: "'\(word)' is a file, not a folder for data", hint: runHint)
      : UsageError(
        message: "'\(word)' looks like a script, and there is no such file",
        hint: "To run a script: loupe run FILE. To keep data in a new folder: loupe \(word)/")
  }

  private static var workloadHint: String {
    "Available: " + MaelstromWorkload.allCases.map(\.rawValue).joined(separator: ", ") + "."
  }

  private func rejectExtraArguments(_ words: [String]) throws(UsageError) {
    guard let word = words.first else { return }
    // An address may contain a password.
    guard !word.contains("://"), !word.contains("password=") else {
      throw UsageError(message: "unexpected address", hint: "To connect to a server: loupe ADDRESS")
    }
    let hint =
      if let name = families.canonicalName(of: word) {
        "To select a family: --family \(name)"
      } else if family != nil, !word.contains(".") {
        "Statements follow -c, a script follows -f, and a folder for data follows --workspace."
      } else {
        "To run a file: loupe run \(word)"
      }
    throw UsageError(message: "unexpected argument '\(word)'", hint: hint)
  }

  // Option parsing.

  private mutating func readOption(
    _ word: String, _ rest: inout ArraySlice<String>, isServing: Bool
  )
    throws(UsageError)
    -> Usage.Option
  {
    let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    let name = String(parts[0])
    // `--check` takes a value only after `serve`.
    let named = Usage.options.filter { $0.names.contains(name) }
    guard let option = isServing ? named.last : named.first else {
      let known = Usage.options.flatMap(\.names)
      throw UsageError(
        message: "there is no option '\(name)'",
        hint: NearestName.find(name, among: known).map { "Did you mean `\($0)`?" })
    }
    var value = parts.count > 1 ? String(parts[1]) : nil
    if option.value == nil, value != nil { throw UsageError(message: "\(name) takes no value") }
    if let wanted = option.value, value == nil {
      value = rest.popFirst()
      if value == nil { throw UsageError(message: "\(name) needs a \(wanted)") }
    }
    try set(option.kind, name, value ?? "")
    return option
  }

  private mutating func setTestOption(_ kind: Usage.Option.Kind, _ value: String) {
    switch kind {
    case .update: testing.isUpdating = true
    case .strict: testing.isStrict = true
    case .verbose: testing.isVerbose = true
    case .junit: testing.reportPath = value
    case .marks: testing.marksPath = value
    default: assertionFailure("\(kind) is no option of test")
    }
  }

  private mutating func set(_ kind: Usage.Option.Kind, _ name: String, _ value: String)
    throws(UsageError)
  {
    switch kind {
    case .text: inputs.append(.text(value))
    case .file: inputs.append(.file(value))
    case .family: family = value
    case .format: format = value
    case .workspace: directory = value
    case .port, .listen, .advertise, .controlPath, .wait, .addresses, .certificate, .key, .shake,
      .faults, .maxFaults, .replay, .checkCommand, .setup, .worker, .race:
      try setServerOption(kind, name, value)
    case .connect: serverAddress = value
    case .keepGoing: keepsGoing = true
    case .noHistory: keepsHistory = false
    case .update, .strict, .verbose, .junit, .marks: setTestOption(kind, value)
    case .report: progressReportPath = value
    case .cast: castPath = value
    case .pace where value != "human": throw UsageError(message: "\(name) must be `human`")
    case .pace: hasHumanPace = true
    case .panes, .noPanes: (opensPanes, allowsLessonPanes) = (kind == .panes, kind == .panes)
    case .publish: handoutPath = value
    case .handIn: handInPath = value
    case .picture: picturePath = value
    case .page: pagePath = value
    case .animation: animatesPicture = true
    case .pictureSize: pictureSize = try PictureSize(parsing: value)
    case .explain: isExplaining = true
    case .check: isChecking = true
    case .workload:
      guard let known = MaelstromWorkload(rawValue: value) else {
        throw UsageError(message: "there is no workload '\(value)'", hint: Self.workloadHint)
      }
      workload = known
    case .help: command = .help
    case .version: command = .version
    case .seed:
      guard let number = UInt64(value) else { throw UsageError(message: "\(name) needs a number") }
      seed = number
    case .clock:
      guard value == "virtual" || value == "real" else {
        throw UsageError(message: "\(name) must be `virtual` or `real`, not '\(value)'")
      }
      hasVirtualClock = value == "virtual"
    case .timeout:
      guard let number = Double(value), number > 0, number < 1e8 else {
        throw UsageError(message: "\(name) needs a number of seconds")
      }
      timeoutSeconds = number
    case .memory:
      guard let size = ByteSize.bytes(of: value), size > 0 else {
        throw UsageError(message: "\(name) needs a size like 500MB or 4GB, not '\(value)'")
      }
      memoryBytes = size
    case .set: variables.append(try Self.variable(value, of: name))
    }
  }

  /// `key=user:1`
  private static func variable(_ text: String, of option: String) throws(UsageError) -> Variable {
    let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2, Variables.isName(String(parts[0])) else {
      throw UsageError(message: "\(option) needs NAME=VALUE, not '\(text)'")
    }
    return Variable(name: String(parts[0]), value: String(parts[1]))
  }
}

import EngineAPI
import LineEditor
import POSIX

/// The crash handler. It restores the terminal, prints the last statement and recovery instructions
/// to standard error, and then lets the signal take its normal action.
///
/// The handler allocates nothing, and runs on an alternate signal stack in case the stack
/// overflowed.
enum CrashReport {
  private static let signals = [SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGABRT, SIGFPE]
  private static let stackSizeBytes = 64 << 10

  // Only the engines' thread sets these, and never while it is in the handler.
  nonisolated(unsafe) private static var statement: StatementCopy?
  nonisolated(unsafe) private static var previousActions: [sigaction] = []
  /// The data folder; nil if data is kept in memory.
  nonisolated(unsafe) static var folder: [UInt8]?
  /// Whether `\recover` has a copy of the data.
  nonisolated(unsafe) static var isRecoverable = false
  /// Whether a prompt has changed the terminal's modes.
  nonisolated(unsafe) static var hasPrompt = false

  static func install(showing statement: StatementCopy) {
    self.statement = statement
    var stack = stack_t()
    (stack.ss_sp, stack.ss_size) = (malloc(stackSizeBytes), stackSizeBytes)
    sigaltstack(&stack, nil)
    previousActions = signals.map { number in
      Signals.handle(number, flags: SA_ONSTACK) { CrashReport.report($0) }
    }
  }

  private static func report(_ number: Int32) {
    // Restore the previous handlers first, so that a crash in this one ends the process. Swift's
    // handler may print a backtrace.
    for index in previousActions.indices {
      var action = previousActions[index]
      sigaction(signals[index], &action, nil)
    }
    AlternateScreen.leave()
    if hasPrompt {
      TerminalSignals.restoreTerminal()
      put("\u{1B}[?2026l\u{1B}[?2004l\u{1B}[?25h\u{1B}[0m", to: STDOUT_FILENO)
    }
    put("\nloupe: crashed. This is a bug in Loupe.\n")
    if let bytes = statement?.bytes, !bytes.isEmpty { putStatement(bytes) }
    if let folder {
      put("Acknowledged writes are saved. To continue, run: loupe ")
      folder.withUnsafeBytes { put($0) }
      put("\n")
    } else if isRecoverable {
      put("To get this session back, start loupe again and type \\recover\n")
    } else {
      put("The data was only in memory. Run the statements again; `loupe DIR` saves them.\n")
    }
    raise(number)
  }

  private static func putStatement(_ bytes: UnsafeRawBufferPointer) {
    put("Last statement: ")
    var end = 0
    let shownCount = SecretWords.firstRange(in: bytes)?.upperBound ?? bytes.count
    while end < shownCount {
      // Control characters must not reach the terminal: C0, DEL, and C1 in UTF-8.
      let isC1 = bytes[end] == 0xC2 && end + 1 < bytes.count && bytes[end + 1] < 0xA0
      if isC1 || bytes[end] < 0x20 || bytes[end] == 0x7F {
        put(" ")
      } else {
        put(UnsafeRawBufferPointer(rebasing: bytes[end...end]))
      }
      end += isC1 ? 2 : 1
    }
    put(end < bytes.count || bytes.count == StatementCopy.sizeBytesMax ? " ...\n" : "\n")
  }

  private static func put(_ text: StaticString, to descriptor: Int32 = STDERR_FILENO) {
    _ = systemWrite(descriptor, text.utf8Start, text.utf8CodeUnitCount)
  }

  private static func put(_ bytes: UnsafeRawBufferPointer) {
    _ = systemWrite(STDERR_FILENO, bytes.baseAddress, bytes.count)
  }
}

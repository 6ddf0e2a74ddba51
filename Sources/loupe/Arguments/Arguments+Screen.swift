import Rendering
import Shell

/// `--panes`, `--svg`, `--animate`, `--html` and `--size`.
extension Arguments {
  /// The size of a picture, in cells.
  struct PictureSize: Equatable {
    static let standard = PictureSize(columns: 120, rows: 32)
    static let page = PictureSize(
      columns: ScriptPage.standardSize.columns, rows: ScriptPage.standardSize.rows)

    var columns: Int
    var rows: Int
  }

  private var runsScripts: Bool {
    let hasLesson = inputs.contains {
      if case .file(let path) = $0 { LessonPaths.isLesson(path) } else { false }
    }
    return (command == .shell || command == .run) && !hasLesson
  }

  var drawsScript: Bool { picturePath != nil || pagePath != nil }
  var typesScript: Bool { runsScripts && (castPath != nil || hasHumanPace) }

  func checkScreenOptions() throws(UsageError) {
    guard command != .help, command != .version else { return }
    if pictureSize != nil, !drawsScript {
      throw UsageError(message: "--size needs --svg or --html")
    }
    if let pagePath {
      guard runsScripts, picturePath == nil else {
        throw UsageError(
          message: "--html draws a script, and cannot be combined with --svg",
          hint: "loupe run FILE --html FILE.html")
      }
      guard [".html", ".htm"].contains(where: { pagePath.lowercased().hasSuffix($0) }) else {
        throw UsageError(message: "--html needs a file name that ends in .html, not '\(pagePath)'")
      }
    }
    if animatesPicture, picturePath == nil { throw UsageError(message: "--animate needs --svg") }
    if let picturePath {
      guard runsScripts else {
        throw UsageError(message: "--svg draws a script", hint: "loupe run FILE --svg FILE.svg")
      }
      guard picturePath.lowercased().hasSuffix(".svg") else {
        throw UsageError(message: "--svg needs a file name that ends in .svg, not '\(picturePath)'")
      }
    }
    if opensPanes, !runsScripts, command != .learn, command != .serve || !program.isEmpty {
      throw UsageError(message: "--panes works at a prompt, with a script, and with learn or serve")
    }
  }

  /// The reason that the screen options do not suit this kind of session; nil if they do.
  func screenConflict(isInteractive: Bool) -> String? {
    if picturePath != nil, isInteractive {
      return "--svg draws a script; at the prompt, use \\screenshot FILE.svg"
    }
    if pagePath != nil, isInteractive {
      return "--html draws a script; at the prompt, use \\record all FILE.html"
    }
    let needsTerminal = opensPanes && (command == .serve || command == .learn)
    return needsTerminal && !TerminalState.isInteractive ? "--panes needs a terminal here" : nil
  }
}

extension Arguments.PictureSize {
  init(parsing text: String) throws(Arguments.UsageError) {
    let numbers = text.split(separator: "x", omittingEmptySubsequences: false).map { Int($0) ?? 0 }
    guard numbers.count == 2, (40...400).contains(numbers[0]), (16...200).contains(numbers[1])
    else {
      throw .init(message: "--size must be COLUMNSxROWS, from 40x16 to 400x200, not '\(text)'")
    }
    self.init(columns: numbers[0], rows: numbers[1])
  }
}

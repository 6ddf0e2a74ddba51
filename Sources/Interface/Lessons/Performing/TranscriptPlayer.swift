import EngineAPI

/// Writes a lesson's transcript: at once, or as fast as somebody would type it and others can read.
///
/// | what | takes |
/// | --- | --- |
/// | a character that is typed | 40 ms |
/// | an answer, to be read | 600 ms, and 150 ms a line, 4 s at most |
final class TranscriptPlayer {
  private let output: any TextOutput
  /// Takes everything down with its time; nil if nothing does.
  private var recording: Recording?
  /// Waits, where somebody watches.
  private let sleep: ((_ milliseconds: Int) -> Void)?

  init(to output: any TextOutput, recording: Recording?, sleep: ((_ milliseconds: Int) -> Void)?) {
    self.output = output
    self.recording = recording
    self.sleep = sleep
  }

  private func pause(milliseconds: Int) {
    recording?.advance(byMilliseconds: milliseconds)
    guard let sleep else { return }
    output.flush()
    sleep(milliseconds)
  }

  func write(_ text: String) {
    output.write(text)
    recording?.write(text)
  }

  func begin(_ title: String) {
    recording?.mark(title)
    write(title + "\n")
  }

  /// Shows prompts, and what is typed at them.
  func type(_ lines: [String]) {
    guard recording != nil || sleep != nil else {
      return write(lines.map { $0 + "\n" }.joined())
    }
    for line in lines {
      let prompt = line.prefix { $0 != ">" } + "> "
      write(String(prompt))
      for character in line.dropFirst(prompt.count) {
        pause(milliseconds: 40)
        write(String(character))
      }
      pause(milliseconds: 200)
      write("\n")
    }
  }

  func answer(_ lines: [String]) {
    write(lines.map { $0 + "\n" }.joined())
    pause(milliseconds: min(4000, 600 + 150 * lines.count))
  }

  /// The recording as a file; nil if there is none.
  var recordedText: String? { recording?.text }
}

/// A terminal session with its times, in asciicast's format 2: a header, then an event a line.
///
/// **Source:** asciinema, "asciicast v2".
struct Recording {
  private(set) var text: String
  private var milliseconds = 0

  init(title: String, width: Int, height: Int) {
    let header = JSON.object([
      .init("version", .int(2)), .init("width", .int(width)),
      .init("height", .int(height)), .init("title", .string(title)),
    ])
    text = header.serialized() + "\n"
  }

  mutating func advance(byMilliseconds duration: Int) { milliseconds += duration }

  mutating func write(_ output: String) {
    add(
      "o", output.split(separator: "\n", omittingEmptySubsequences: false).joined(separator: "\r\n")
    )
  }

  /// A place that players can go to.
  mutating func mark(_ label: String) { add("m", label) }

  private mutating func add(_ kind: String, _ data: String) {
    let thousandths = "\(1000 + milliseconds % 1000)".dropFirst()
    text +=
      "[\(milliseconds / 1000).\(thousandths), \"\(kind)\", \(JSON.string(data).serialized())]\n"
  }
}

import EngineAPI
import EngineHost
import RemoteClient
import Rendering
import Shell
import TestKit
import Testing
import Workbench

/// A prompt whose `\connect` reaches another workbench, testing both client and server without a
/// socket.
package final class ConnectedPrompt {
  package let network: LoopbackNetwork
  package let console: Console
  private let families: [Family]
  private let files = Files()
  private let output = TextBuffer()
  private var reportedMilliseconds: Int64 = 0

  /// In-memory files by name.
  private final class Files: FileStore {
    var contents: [String: TextBuffer] = [:]

    func open(_ path: String) throws(EngineError) -> any InputSource {
      guard let file = contents[path] else { throw EngineError("file", .device, "no \(path)") }
      return MemoryInput(file.text)
    }

    func hasContent(_ path: String) -> Bool { false }

    func create(_ path: String) -> any TextOutput {
      let file = TextBuffer()
      contents[path] = file
      return file
    }

    func paths(startingWith prefix: String) -> [String] { [] }
  }

  /// - Parameter protocols: the wire protocols in the order in which hints list them, or nil for
  ///   the order of the families.
  package init(_ families: [Family], protocols: [WireProtocol]? = nil) {
    let protocols = protocols ?? families.compactMap { $0.support(WireProtocol.self) }
    self.families = families
    network = LoopbackNetwork(Harness(families))
    let workbench = Workbench(
      families: families, disks: .memory, clock: WorkbenchClock(virtual: VirtualClock()),
      interrupt: InterruptFlag())
    workbench.servers.findServer = { [network] (address) throws(EngineError) in
      try protocols.family(at: address, among: families, over: network)
    }
    console = Console(
      workbench: workbench, presentation: Presentation(), output: output, errors: output,
      files: files)
  }

  /// Checks a golden script at a new prompt.
  package static func check(
    _ script: GoldenScript, among families: [Family], protocols: [WireProtocol]? = nil,
    sourceLocation: SourceLocation = #_sourceLocation
  ) {
    Fuzzing.onLargeStack {
      let prompt = ConnectedPrompt(families, protocols: protocols)
      script.check(sourceLocation: sourceLocation) { prompt.reply($0) }
    }
  }

  /// Runs a line and returns its output. Lines in parentheses are events that happen outside the
  /// prompt.
  package func reply(_ line: String) -> String {
    let rest = String(line.drop { $0 != ")" }.dropFirst(2))
    switch line.prefix(while: { $0 != ")" }) {
    case "(the server goes away": network.server = nil
    case "(a new server is there": network.server = Harness(families)
    case "(at the server": runAtServer(rest)
    case "(during the next pause":
      network.whileSleeping = { [unowned self] in
        network.whileSleeping = {}
        runAtServer(rest)
      }
    case "(lose the response to": network.lostResponseMarker = rest
    case "(paused":
      defer { reportedMilliseconds = network.nowMilliseconds }
      return "paused for \(network.nowMilliseconds - reportedMilliseconds) ms"
    case "(variable":
      let parts = rest.split(separator: "=", maxSplits: 1).map(String.init)
      network.variables[parts[0]] = parts.dropFirst().first
    case "(client file":
      // The arguments are the path, the permissions in octal, and the file's lines.
      let words = rest.split(separator: " ")
      network.files[String(words[0])] = ClientFile(
        contents: Array(words.dropFirst(2).joined(separator: "\n").utf8),
        permissions: Int(words[1], radix: 8) ?? 0)
    case "(prompt": return String(console.prompt.dropLast())
    case "(write":
      let name = String(rest.prefix { $0 != " " })
      if files.contents[name] == nil { _ = files.create(name) }
      files.contents[name]?.write(rest.dropFirst(name.count + 1) + "\n")
    case "(read": return String(files.contents[rest]?.text.dropLast() ?? "")
    case "(complete":
      let list = InputRewriter(console).completions(in: rest, at: rest.utf8.count)
      return list.candidates.map(\.text).joined(separator: " ")
    default: _ = console.runText(line)
    }
    return String(output.take().dropLast())
  }

  /// Runs a line at the server's own prompt, and shows only its errors.
  private func runAtServer(_ line: String) {
    guard let server = network.server else { return }
    _ = Console(
      workbench: server.workbench, presentation: Presentation(), output: TextBuffer(),
      errors: output, files: files
    ).runText(line)
  }
}

import Foundation
import PackagePlugin

/// Compiles text files into a module, as `EmbeddedText.files`: the lessons into `BundledLessons`,
/// the time zones into `DateTime`, and each engine's `Manual.md` into that engine.
@main struct EmbedText: BuildToolPlugin {
  func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
    let root = context.package.directoryURL
    let (folder, paths) =
      switch target.name {
      case "BundledLessons": (root, try lessonPaths(in: root))
      case "DateTime": (target.directoryURL, ["TimeZones.txt"])
      default: (target.directoryURL, ["Manual.md"])
      }
    let script = root.appending(path: "Scripts/embed-text")
    let output = context.pluginWorkDirectoryURL.appending(path: "EmbeddedText.swift")
    return [
      .buildCommand(
        displayName: "Embedding text in \(target.name)", executable: script,
        arguments: [folder.path, output.path] + paths,
        inputFiles: [script] + paths.map { folder.appending(path: $0) }, outputFiles: [output])
    ]
  }

  /// `Scripts/cached-build` must hash every file that is listed here.
  private func lessonPaths(in root: URL) throws -> [String] {
    try FileManager.default.subpathsOfDirectory(atPath: root.path + "/Tutorials")
      .filter { $0.hasSuffix(".md") || $0.hasPrefix("data/") || $0.hasPrefix("labs/") }
      .filter { !$0.hasPrefix(".") && !$0.contains("/.") }
      .sorted().map { "Tutorials/\($0)" } + ["docs/glossary.md"]
  }
}

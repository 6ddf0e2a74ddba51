import Foundation
import PackagePlugin

/// Generates the program's list of families from its `…Family` dependencies in Package.swift.
/// Every other folder in `Sources/Families` is an omitted family, of which only the names are
/// compiled.
@main struct ListFamilies: BuildToolPlugin {
  func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
    let root = context.package.directoryURL
    let listed = target.dependencies.compactMap { dependency -> String? in
      guard case .target(let module) = dependency, module.name.hasSuffix("Family") else {
        return nil
      }
      return String(module.name.dropLast("Family".count))
    }
    let omitted = try FileManager.default
      .contentsOfDirectory(atPath: root.path + "/Sources/Families")
      .filter { !listed.contains($0) }.sorted()
      .map { root.appending(path: "Sources/Families/\($0)/\($0)Engine/\($0)Names.swift") }
      .filter { FileManager.default.fileExists(atPath: $0.path) }
    let script = root.appending(path: "Scripts/list-families")
    let output = context.pluginWorkDirectoryURL.appending(path: "ListedFamilies.swift")
    return [
      .buildCommand(
        displayName: "Listing families", executable: script,
        arguments: [output.path, listed.joined(separator: " ")] + omitted.map(\.path),
        inputFiles: [script] + omitted, outputFiles: [output])
    ]
  }
}

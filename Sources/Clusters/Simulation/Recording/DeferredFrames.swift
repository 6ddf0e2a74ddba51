import EngineAPI

/// Frames that are computed only when they are played. They are derived from the other properties
/// of the view that holds them, so they do not affect its equality.
package struct DeferredFrames: Equatable, Sendable {
  package let compute: @Sendable () -> [Playback.Frame]

  package init(_ compute: @escaping @Sendable () -> [Playback.Frame]) { self.compute = compute }

  package static func == (_: DeferredFrames, _: DeferredFrames) -> Bool { true }
}

extension DeferredFrames: CustomReflectable {
  /// Makes the frames appear as null in JSON.
  package var customMirror: Mirror { Mirror(self, children: [:], displayStyle: .optional) }
}

import Foundation
import Testing

extension Trait where Self == ConditionTrait {
  /// Marks a fault sweep or a random test that runs for more than ten seconds.
  ///
  /// `make test` and CI run it. `make test QUICK=1` skips it, and reports that it did.
  public static var long: Self {
    .disabled(if: ProcessInfo.processInfo.environment["LOUPE_QUICK"] == "1", "QUICK=1")
  }
}

import Testing

/// Arguments at which the textbook formulas lose their digits or overflow. The expected values are
/// from PostgreSQL and Node.js.
@Suite struct MathFunctionTests {
  @Test(arguments: [
    ("sql SELECT tanh(1e-20), asinh(1e200)", "1e-20\t461.2101657793691"),
    ("sql SELECT acos(0.999999999999)", "1.4141979198683931e-06"),
    ("sql SELECT log(2::float8), acosd(0.5), asind(0.5)", "0.3010299956639812\t60\t30"),
    ("doc [Math.log1p(1e-20), Math.expm1(1e-20), Math.hypot(1e200)].join()", "1e-20,1e-20,1e+200"),
    ("doc db.aggregate([{$documents: [{a: {$asinh: 1e200}}]}])", "461.2101657793691"),
    ("cypher RETURN tanh(1e-20) = 1e-20 AND sinh(1e-20) = 1e-20 AS exact", "true"),
    (#"search POST /_query {"query": "ROW a = ACOS(0.999999999999)"}"#, "4141979198683931"),
  ])
  func `every family keeps full precision`(statement: String, expected: String) throws {
    let output = try ScratchHome().run(lines: [statement])
    #expect(output.lowercased().contains(expected), "\(output)")
  }
}

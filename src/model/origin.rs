//! Where the values of a resource come from in its configuration.

use crate::schema::EditSource;

/// The places that an attribute's expression leads to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AttributeTrace {
    /// The path without indexes: `disk.size`.
    pub attribute: String,
    pub origins: Vec<TracedOrigin>,
    /// The inputs that the user could set, but does not.
    pub unset: Vec<EditSource>,
    /// The modules whose outputs it reads.
    pub suppliers: Vec<String>,
    /// Whether a trail also ends where the plan shows no more, such as at a downloaded module's local value.
    pub has_untraced_inputs: bool,
    /// Whether its only references are null variables, so that the attribute may be unset.
    pub may_be_null: bool,
}

/// The end of one trail. It has a value, an argument or both.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TracedOrigin {
    /// A root variable, local value or data source.
    pub value: Option<EditSource>,
    /// The outermost module argument on the trail.
    pub argument: Option<EditSource>,
    /// The JSON of the variable or the literal argument. It may be sensitive.
    pub constant: Option<String>,
    /// Whether the user's expressions on the trail refer to nothing else.
    pub is_sole: bool,
    /// Whether an expression on the trail uses `each`, and so may select a part of the value.
    pub is_per_instance: bool,
}

impl TracedOrigin {
    /// The outermost place on the trail.
    pub fn source(&self) -> Option<&EditSource> {
        self.value.as_ref().or(self.argument.as_ref())
    }
}

/// The origins of all inputs of one module, from which its local values and dynamic blocks may be derived.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct ModuleInputs {
    /// Empty for the root module, whose inputs are the plan's variables.
    pub module: String,
    /// Each with the name of its input.
    pub origins: Vec<(String, TracedOrigin)>,
    /// The origins of its `for_each` or `count`.
    pub repetition: Vec<TracedOrigin>,
    /// The root module's variables that have their default value, such as `var.env`.
    pub defaulted: Vec<String>,
    /// The modules whose outputs those inputs read.
    pub suppliers: Vec<String>,
    /// The inputs of the modules that it calls, if the user can edit them. These have no `calls` of their own.
    pub calls: Vec<ModuleInputs>,
    /// Stands for the call as a whole.
    pub call: Option<TracedOrigin>,
    /// Whether the module is downloaded, so that the user cannot edit it.
    pub is_external: bool,
}

/// A `depends_on` argument.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DependsOn {
    /// The module call or data source that has it.
    pub block: String,
    /// Addresses without instance keys.
    pub targets: Vec<String>,
    pub is_editable: bool,
}

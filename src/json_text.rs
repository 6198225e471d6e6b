//! What a report says → its JSON. Nothing can fail here, so there is no code for failures: the module has one of these for each struct.

use json_diff::json;
use serde::ser::{
    Error, Impossible, Serialize, SerializeMap, SerializeSeq, SerializeStruct, SerializeTuple, Serializer,
};
use std::fmt::{self, Display};

pub fn json_text(value: &impl Serialize) -> String {
    // What is said of two documents has less.
    let mut out = String::with_capacity(1024);
    match value.serialize(JsonWriter(&mut out)) {
        Ok(()) => out,
        Err(error) => match error {},
    }
}

/// Writes the kinds of values that reports have.
struct JsonWriter<'o>(&'o mut String);

/// The reason why a value has no JSON: there is none.
#[derive(Debug)]
enum NoError {}

impl Display for NoError {
    fn fmt(&self, _: &mut fmt::Formatter) -> fmt::Result {
        match *self {}
    }
}

impl std::error::Error for NoError {}

impl Error for NoError {
    fn custom<T: Display>(message: T) -> NoError {
        unreachable!("{message}")
    }
}

type Written = Result<(), NoError>;

/// A list or an object that is being written.
struct OpenJson<'o> {
    out: &'o mut String,
    end: u8,
    is_empty: bool,
}

impl<'o> OpenJson<'o> {
    fn new(out: &'o mut String, start: u8, end: u8) -> OpenJson<'o> {
        json::push_ascii(out, start);
        OpenJson { out, end, is_empty: true }
    }

    fn next(&mut self) -> JsonWriter<'_> {
        if !std::mem::take(&mut self.is_empty) {
            json::push_ascii(self.out, b',');
        }
        JsonWriter(self.out)
    }

    /// The place of a field's value, behind its name.
    fn field(&mut self, name: &str) -> JsonWriter<'_> {
        json::push_key(self.next().0, name);
        JsonWriter(self.out)
    }

    fn close(self) {
        json::push_ascii(self.out, self.end);
    }
}

impl SerializeSeq for OpenJson<'_> {
    type Ok = ();
    type Error = NoError;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
        value.serialize(self.next())
    }

    fn end(self) -> Written {
        self.close();
        Ok(())
    }
}

impl SerializeTuple for OpenJson<'_> {
    type Ok = ();
    type Error = NoError;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
        value.serialize(self.next())
    }

    fn end(self) -> Written {
        self.close();
        Ok(())
    }
}

impl SerializeMap for OpenJson<'_> {
    type Ok = ();
    type Error = NoError;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Written {
        key.serialize(self.next())
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
        json::push_ascii(self.out, b':');
        value.serialize(JsonWriter(self.out))
    }

    fn end(self) -> Written {
        self.close();
        Ok(())
    }
}

impl SerializeStruct for OpenJson<'_> {
    type Ok = ();
    type Error = NoError;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, name: &'static str, value: &T) -> Written {
        value.serialize(self.field(name))
    }

    fn end(self) -> Written {
        self.close();
        Ok(())
    }
}

/// Kinds of values that no report has.
macro_rules! without {
    ($($method:ident($($of:ty),*) -> $returned:ty;)*) => {$(
        fn $method(self, $(_: $of),*) -> Result<$returned, NoError> {
            unreachable!(stringify!($method))
        }
    )*};
}

type Nothing = Impossible<(), NoError>;

impl<'o> Serializer for JsonWriter<'o> {
    type Ok = ();
    type Error = NoError;
    type SerializeSeq = OpenJson<'o>;
    type SerializeMap = OpenJson<'o>;
    type SerializeStruct = OpenJson<'o>;
    type SerializeTuple = OpenJson<'o>;
    type SerializeTupleStruct = Nothing;
    type SerializeTupleVariant = Nothing;
    type SerializeStructVariant = Nothing;

    fn serialize_bool(self, value: bool) -> Written {
        self.0.push_str(if value { "true" } else { "false" });
        Ok(())
    }

    fn serialize_i64(self, value: i64) -> Written {
        self.0.push_str(&value.to_string());
        Ok(())
    }

    fn serialize_u32(self, value: u32) -> Written {
        json::push_number(self.0, value);
        Ok(())
    }

    fn serialize_str(self, value: &str) -> Written {
        json::push_quoted(self.0, value);
        Ok(())
    }

    fn serialize_unit_variant(self, _: &'static str, _: u32, word: &'static str) -> Written {
        self.serialize_str(word)
    }

    fn serialize_unit(self) -> Written {
        self.0.push_str("null");
        Ok(())
    }

    fn serialize_none(self) -> Written {
        self.serialize_unit()
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Written {
        value.serialize(self)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &'static str, value: &T) -> Written {
        value.serialize(self)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        name: &'static str,
        _: u32,
        _: &'static str,
        _: &T,
    ) -> Written {
        unreachable!("{name}")
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<OpenJson<'o>, NoError> {
        Ok(OpenJson::new(self.0, b'[', b']'))
    }

    fn serialize_tuple(self, _: usize) -> Result<OpenJson<'o>, NoError> {
        self.serialize_seq(None)
    }

    fn serialize_map(self, _: Option<usize>) -> Result<OpenJson<'o>, NoError> {
        Ok(OpenJson::new(self.0, b'{', b'}'))
    }

    fn serialize_struct(self, _: &'static str, _: usize) -> Result<OpenJson<'o>, NoError> {
        Ok(OpenJson::new(self.0, b'{', b'}'))
    }

    without! {
        serialize_i8(i8) -> ();
        serialize_i16(i16) -> ();
        serialize_i32(i32) -> ();
        serialize_u8(u8) -> ();
        serialize_u16(u16) -> ();
        serialize_u64(u64) -> ();
        serialize_f32(f32) -> ();
        serialize_f64(f64) -> ();
        serialize_char(char) -> ();
        serialize_bytes(&[u8]) -> ();
        serialize_unit_struct(&'static str) -> ();
        serialize_tuple_struct(&'static str, usize) -> Nothing;
        serialize_tuple_variant(&'static str, u32, &'static str, usize) -> Nothing;
        serialize_struct_variant(&'static str, u32, &'static str, usize) -> Nothing;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::schema::Options;
    use serde_json::Value;

    #[test]
    fn it_is_what_serde_writes() {
        let [old, new] = [r#"{"a": "1", "b": {"c\n\"": [1]}}"#, r#"{"a": 1, "b": {"c\n\"": [2, "é"]}}"#];
        let comparison = crate::compare(old.into(), new.into(), None, Options::default());
        let findings = comparison.findings(0);
        assert!(findings.len() > 1);
        let written = format!("[{},{}]", json_text(comparison.report()), json_text(&findings));
        let expected = serde_json::to_value((comparison.report(), &findings)).unwrap();
        assert_eq!(serde_json::from_str::<Value>(&written).unwrap(), expected);
    }
}
